// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import java.io.IOException;
import java.io.InputStream;

/** Content that is streamed because it must not be stored in a local file. It can be opened more than once. */
@FunctionalInterface
public interface StreamSource {
    InputStream open() throws IOException;
}
