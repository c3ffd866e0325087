// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.util.regex.Pattern;

/** Recognizes the messages with which pam_unix, sshd, sudo and sudo-rs report an expired password. */
final class ExpiredPassword {
    private static final Pattern MESSAGE = Pattern.compile(
            "required to change your password|[Pp]assword (has |is )?expired|(?i:password change required)");

    private ExpiredPassword() {}

    static boolean isReportedIn(String output) {
        return MESSAGE.matcher(output).find();
    }
}
