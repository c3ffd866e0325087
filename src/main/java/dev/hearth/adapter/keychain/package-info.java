// SPDX-License-Identifier: Apache-2.0
/**
 * Passwords in the keychain of the desktop's system: Secret Service, macOS Keychain, Windows Credential Manager. The
 * only room that knows java-keyring. Tested with a played vault, and in the desk profile with GNOME's keyring under a
 * D-Bus session of its own.
 */
@NullMarked
package dev.hearth.adapter.keychain;

import org.jspecify.annotations.NullMarked;
