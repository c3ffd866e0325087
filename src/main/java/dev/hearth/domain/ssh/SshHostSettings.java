// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The settings that apply to one host. Like ssh, it decides on each block with the values that precede the block. */
final class SshHostSettings {
    /** One keyword and value, with the Host and Match blocks that enclose it. */
    record Setting(List<SshConfigBlock> blocks, String keyword, String value) {}

    private static final Set<String> CONNECTION_KEYWORDS =
            Set.of("hostname", "user", "port", "identityfile", "identityagent", "proxyjump", "proxycommand");

    private final String alias;
    private final String localUser;
    private final Map<String, List<String>> values = new HashMap<>();
    private final Set<String> skippedLines = new LinkedHashSet<>();

    SshHostSettings(List<Setting> settings, String alias, String localUser) {
        this.alias = alias;
        this.localUser = localUser;
        read(settings, false);
        if (settings.stream()
                .flatMap(setting -> setting.blocks().stream())
                .anyMatch(SshConfigBlock::requestsFinalPass)) {
            values.putIfAbsent("hostname", new ArrayList<>(List.of(alias)));
            read(settings, true);
        }
    }

    /** Returns the name after HostName substitution. */
    String host() {
        return first("hostname")
                .map(name -> SshTokenExpander.expandHostName(name, alias))
                .orElse(alias);
    }

    /** Returns the host, user and port, without key or proxy settings. */
    SshHost endpoint() {
        return new SshHost(
                alias, host(), first("user").orElse(""), first("port").orElse(""), "", "", false);
    }

    Optional<String> first(String keyword) {
        return all(keyword).findFirst();
    }

    Stream<String> all(String keyword) {
        return values.getOrDefault(keyword, List.of()).stream().distinct();
    }

    /** Returns the Match lines that were not evaluated although they might set how the host is reached. */
    List<String> skippedLines() {
        return List.copyOf(skippedLines);
    }

    private void read(List<Setting> settings, boolean finalPass) {
        IdentityHashMap<SshConfigBlock, Boolean> matching = new IdentityHashMap<>();
        for (Setting setting : settings) {
            if (!setting.blocks().stream()
                    .allMatch(block -> matching.computeIfAbsent(block, key -> key.matches(target(finalPass))))) {
                continue;
            }
            List<String> skipped = setting.blocks().stream()
                    .map(SshConfigBlock::skippedLine)
                    .filter(line -> !line.isEmpty())
                    .toList();
            if (skipped.isEmpty()) {
                values.computeIfAbsent(setting.keyword(), key -> new ArrayList<>())
                        .add(setting.value());
            } else if (CONNECTION_KEYWORDS.contains(setting.keyword())) {
                skippedLines.addAll(skipped);
            }
        }
    }

    private SshConfigBlock.Target target(boolean finalPass) {
        return new SshConfigBlock.Target(
                alias,
                host(),
                first("user").orElse(localUser),
                localUser,
                first("tag").orElse(""),
                finalPass);
    }
}
