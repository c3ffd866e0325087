// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

/** The severity of a log line. */
public enum LogLevel {
    /** Output of a node or a library. */
    OUTPUT,
    /** An event of the run. */
    EVENT,
    PROBLEM
}
