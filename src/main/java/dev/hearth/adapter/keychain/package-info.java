// SPDX-License-Identifier: Apache-2.0
/**
 * Stores secrets in the workstation's keychain: Secret Service, macOS Keychain or Windows Credential Manager. This is
 * the only package that uses java-keyring.
 *
 * <p>Tested with a fake backend, and in the {@code desk} Maven profile with GNOME Keyring in a private D-Bus session.
 */
@NullMarked
package dev.hearth.adapter.keychain;

import org.jspecify.annotations.NullMarked;
