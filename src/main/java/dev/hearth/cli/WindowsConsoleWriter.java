// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_CHAR;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.Writer;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.Arrays;
import java.util.Optional;

/**
 * Writes Unicode to a Windows console with WriteConsoleW. Bytes would be decoded in the console's code page, which
 * lacks most symbols, and a change of the code page would outlast the process.
 */
final class WindowsConsoleWriter extends Writer {
    static final int STD_OUTPUT_HANDLE = -11;
    static final int STD_ERROR_HANDLE = -12;

    private final MemorySegment console;

    private WindowsConsoleWriter(MemorySegment console) {
        this.console = console;
    }

    /** Returns a writer for a standard stream, or empty if the stream is redirected. */
    static Optional<WindowsConsoleWriter> open(int stream) {
        MemorySegment handle = (MemorySegment) call("GetStdHandle", FunctionDescriptor.of(ADDRESS, JAVA_INT), stream);
        try (Arena arena = Arena.ofConfined()) {
            int isConsole = (int) call(
                    "GetConsoleMode",
                    FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS),
                    handle,
                    arena.allocate(JAVA_INT));
            return isConsole == 0 ? Optional.empty() : Optional.of(new WindowsConsoleWriter(handle));
        }
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment written = arena.allocate(JAVA_INT);
            for (int done = 0; done < length; done += written.get(JAVA_INT, 0)) {
                int succeeded = (int) call(
                        "WriteConsoleW",
                        FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT, ADDRESS, ADDRESS),
                        console,
                        arena.allocateFrom(JAVA_CHAR, Arrays.copyOfRange(text, offset + done, offset + length)),
                        length - done,
                        written,
                        MemorySegment.NULL);
                if (succeeded == 0 || written.get(JAVA_INT, 0) == 0) {
                    throw new IOException("WriteConsoleW failed");
                }
            }
        }
    }

    /** Does nothing, because nothing is buffered. */
    @Override
    public void flush() {}

    /** Does nothing, because the standard streams stay open. */
    @Override
    public void close() {}

    @SuppressWarnings("restricted") // The launchers enable native access.
    private static Object call(String function, FunctionDescriptor signature, Object... arguments) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address =
                    SymbolLookup.libraryLookup("kernel32", arena).findOrThrow(function);
            return Linker.nativeLinker().downcallHandle(address, signature).invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException(function + " failed", e);
        }
    }
}
