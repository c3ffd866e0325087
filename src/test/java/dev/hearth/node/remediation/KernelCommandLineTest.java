// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the test data, ~ stands for a newline. */
class KernelCommandLineTest {
    private static final List<String> PARAMETERS = List.of("cgroup_memory=1", "cgroup_enable=memory");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "console=tty1 rootwait~|console=tty1 rootwait cgroup_memory=1 cgroup_enable=memory~",
                "console=tty1 rootwait|console=tty1 rootwait cgroup_memory=1 cgroup_enable=memory",
                "console=tty1  rootwait   ~|console=tty1  rootwait cgroup_memory=1 cgroup_enable=memory~",
                "console=tty1 cgroup_memory=1 rootwait~|console=tty1 cgroup_memory=1 rootwait cgroup_enable=memory~",
                "cgroup_enable=memory a~|cgroup_enable=memory a cgroup_memory=1~",
                "a cgroup_memory=0~|a cgroup_memory=0 cgroup_memory=1 cgroup_enable=memory~",
                "a cgroup_enable=cpuset~|a cgroup_enable=cpuset cgroup_memory=1 cgroup_enable=memory~",
                "dyndbg=\"file x +p; cgroup_memory=1 cgroup_enable=memory\" a~|dyndbg=\"file x +p; cgroup_memory=1 cgroup_enable=memory\" a cgroup_memory=1 cgroup_enable=memory~",
                "a -- single~|a cgroup_memory=1 cgroup_enable=memory -- single~",
                "a~cgroup_memory=1 cgroup_enable=memory~|a cgroup_memory=1 cgroup_enable=memory~cgroup_memory=1 cgroup_enable=memory~",
                "a~~|a cgroup_memory=1 cgroup_enable=memory~~"
            })
    void appendsOnlyMissingParametersToFirstLine(String before, String after) {
        KernelCommandLine line = new KernelCommandLine(before.replace('~', '\n'));
        assertEquals(after.replace('~', '\n'), line.append(line.findMissing(PARAMETERS)));
        assertEquals(
                List.of(),
                new KernelCommandLine(after.replace('~', '\n')).findMissing(PARAMETERS),
                "no parameter is missing after appending");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "  \nconsole=tty1", "\r\na"})
    void isEmptyWhenFirstLineIsBlank(String text) {
        assertTrue(new KernelCommandLine(text).isEmpty());
    }
}
