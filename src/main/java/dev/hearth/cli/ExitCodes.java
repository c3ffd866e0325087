// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

/** The exit codes of the CLI. */
public final class ExitCodes {
    /** The command succeeded, or there was nothing to do. */
    public static final int OK = 0;
    /** The command failed and printed the problem. */
    public static final int FAILED = 1;
    /** For {@code plan} and dry runs: there are changes. For {@code kit check}: the recovery kit is stale. */
    public static final int CHANGES = 2;
    /**
     * The command was refused, or the checks found something that the user must decide; no node was changed. For
     * {@code status} and {@code kit check}: the check could not be performed.
     */
    public static final int FINDINGS = 3;
    /** The command line is invalid (EX_USAGE in sysexits.h), or the plan file is missing or invalid. */
    public static final int USAGE = 64;
    /** The user cancelled the command. */
    public static final int CANCELLED = 130;
    /** For {@code status}: something is offline or has drifted, but the cluster still serves requests. */
    public static final int DEGRADED = 1;
    /** For {@code status}: the API server is unreachable at the VIP, or the ingress is unreachable. */
    public static final int BROKEN = 2;

    private ExitCodes() {}
}
