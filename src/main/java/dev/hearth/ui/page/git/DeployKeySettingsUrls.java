// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the deploy key settings page of a repository on a known Git host. */
final class DeployKeySettingsUrls {
    private static final Pattern KNOWN_HOST_URL = Pattern.compile(
            "(?:ssh://)?git@(github\\.com|gitlab\\.com|codeberg\\.org)[:/]([A-Za-z0-9_.-]+(?:/[A-Za-z0-9_.-]+?)+)(?:\\.git)?/?");

    private DeployKeySettingsUrls() {}

    static Optional<String> findUrl(String repositoryUrl) {
        Matcher matcher = KNOWN_HOST_URL.matcher(repositoryUrl.strip());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String repository = "https://" + matcher.group(1) + "/" + matcher.group(2);
        return Optional.of(repository
                + switch (matcher.group(1)) {
                    case "github.com" -> "/settings/keys/new";
                    case "gitlab.com" -> "/-/settings/repository#js-deploy-keys-settings";
                    default -> "/settings/keys";
                });
    }
}
