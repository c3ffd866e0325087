// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.UIKeyboardInteractive;
import com.jcraft.jsch.UserInfo;
import dev.hearth.domain.secret.Secret;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Answers the first hidden prompt of a login with the password, whatever its language. It does not answer prompts for a
 * one-time code or a new password. It records the server's messages, which often explain a refused login.
 */
final class LoginPrompts implements UserInfo, UIKeyboardInteractive {
    private final BoundedOutput messages = new BoundedOutput(BoundedOutput.MESSAGE_LIMIT);
    private @Nullable Secret unsentPassword;
    private boolean passwordExpired;

    LoginPrompts(@Nullable Secret password) {
        this.unsentPassword = password;
    }

    /** Returns the server's banners and instructions, and the prompts that were not answered. */
    String messages() {
        return messages.text().strip();
    }

    /** Returns whether the server asked for a new password. A banner does not count, because it can say anything. */
    boolean isPasswordExpired() {
        return passwordExpired;
    }

    @Override
    public String @Nullable [] promptKeyboardInteractive(
            String destination, String name, String instruction, String[] prompts, boolean[] echo) {
        showMessage(name);
        showMessage(instruction);
        passwordExpired |= ExpiredPassword.isReportedIn(name + "\n" + instruction + "\n" + String.join("\n", prompts));
        if (prompts.length == 0) {
            return new String[0];
        }
        Secret password = unsentPassword;
        if (password == null || prompts.length > 1 || echo[0] || passwordExpired) {
            showMessage(String.join("\n", prompts));
            return null;
        }
        unsentPassword = null;
        return new String[] {password.revealText()};
    }

    @Override
    public void showMessage(String message) {
        if (!message.isBlank()) {
            byte[] line = (message.strip() + "\n").getBytes(StandardCharsets.UTF_8);
            messages.write(line, 0, line.length);
        }
    }

    @Override
    public @Nullable String getPassphrase() {
        return null;
    }

    @Override
    public @Nullable String getPassword() {
        return null;
    }

    @Override
    public boolean promptPassword(String message) {
        return false;
    }

    @Override
    public boolean promptPassphrase(String message) {
        return false;
    }

    @Override
    public boolean promptYesNo(String message) {
        return false;
    }
}
