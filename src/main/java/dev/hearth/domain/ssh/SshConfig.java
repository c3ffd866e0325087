// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * OpenSSH's client configuration, as far as it tells how machines are reached (ssh_config(5)): Host with patterns,
 * Match with all, host and originalhost, Include, HostName, User, Port, IdentityFile, IdentityAgent, ProxyJump,
 * ProxyCommand. For each of them the first value counts.
 */
public final class SshConfig {
    /** As deep as OpenSSH goes (readconf.c, READCONF_MAX_DEPTH). */
    private static final int DEEPEST = 16;

    private final Computer computer;
    private final List<Setting> settings = new ArrayList<>();
    private final List<String> unjudged = new ArrayList<>();
    private final Set<String> aliases = new LinkedHashSet<>();
    private boolean endless;

    /** What the configuration speaks of beside itself. */
    @FunctionalInterface
    public interface Computer {
        /** @param pattern a path with wildcards, as an Include has it; texts in the order of the files' names */
        List<String> texts(String pattern);

        /** @param path may begin with ~ */
        default boolean there(String path) {
            return true;
        }

        /**
         * @param token {@code u} for the user's name here, {@code i} for their number, {@code l} for the name of this
         *     computer; empty where it has none
         */
        default Optional<String> local(char token) {
            return Optional.empty();
        }

        /** Of the environment. */
        default Optional<String> variable(String name) {
            return Optional.empty();
        }
    }

    private SshConfig(Computer computer) {
        this.computer = computer;
    }

    public static SshConfig parse(String text, Computer computer) {
        SshConfig config = new SshConfig(computer);
        config.read(text, List.of(), 0);
        return config;
    }

    /** The machines that are named without wildcards, in their order. */
    public List<SshHost> hosts() {
        return aliases.stream().map(this::host).toList();
    }

    /** Lines with a Match that only a running ssh could judge: what is under them was left out. */
    public List<String> unjudged() {
        return List.copyOf(unjudged);
    }

    /**
     * Whether files include one another so deep that OpenSSH gives up; so does this, and what was read by then is not
     * all.
     */
    public boolean endless() {
        return endless;
    }

    /** The socket of the agent that holds for every machine; empty where none is said, which is the environment's. */
    public Optional<String> agent() {
        SshTokens tokens = new SshTokens(bare(""), "", computer);
        return first("", "", "identityagent")
                .filter(text -> !text.equalsIgnoreCase("none") && !text.equals("SSH_AUTH_SOCK"))
                .flatMap(text -> text.matches("\\$\\w+") ? computer.variable(text.substring(1)) : tokens.path(text));
    }

    /** How that name is reached. */
    SshHost host(String alias) {
        SshHost bare = bare(alias);
        SshTokens tokens =
                new SshTokens(bare, first(alias, bare.host(), "hostkeyalias").orElse(""), computer);
        Optional<String> jump = first(alias, bare.host(), "proxyjump")
                .filter(text -> !text.equalsIgnoreCase("none"))
                .map(tokens::jump);
        // ProxyJump and ProxyCommand: the one that comes first counts, as in OpenSSH.
        boolean command = jump.isEmpty()
                && first(alias, bare.host(), "proxycommand")
                        .filter(text -> !text.equalsIgnoreCase("none"))
                        .isPresent();
        return new SshHost(
                alias,
                bare.host(),
                bare.user(),
                bare.port(),
                key(alias, bare.host(), tokens),
                jump.map(this::jump).orElse(""),
                command);
    }

    /** Without what it takes to get there. */
    private SshHost bare(String alias) {
        String host = first(alias, alias, "hostname")
                .map(name -> SshTokens.hostName(name, alias))
                .orElse(alias);
        return new SshHost(
                alias,
                host,
                first(alias, host, "user").orElse(""),
                first(alias, host, "port").orElse(""),
                "",
                "",
                false);
    }

    /** OpenSSH tries all of them; here it is the first that there is. */
    private String key(String alias, String host, SshTokens tokens) {
        List<String> paths = values(alias, host, "identityfile")
                .filter(path -> !path.equalsIgnoreCase("none"))
                .flatMap(path -> tokens.path(path).stream())
                .toList();
        return paths.stream()
                .filter(computer::there)
                .findFirst()
                .or(() -> paths.stream().findFirst())
                .orElse("");
    }

    /** A jump host may be an alias itself. Of several, the text stays as it is. */
    private String jump(String text) {
        String plain = text.startsWith("ssh://") ? text.substring(6) : text;
        HostLines one = HostLines.parse(plain);
        if (plain.contains(",") || one.hosts().size() != 1) {
            return text;
        }
        SshHost written = one.hosts().getFirst();
        if (!aliases.contains(written.host())) {
            return plain;
        }
        SshHost known = bare(written.host());
        return new SshHost(
                        "",
                        known.host(),
                        written.user().isEmpty() ? known.user() : written.user(),
                        written.port().isEmpty() ? known.port() : written.port(),
                        "",
                        "",
                        false)
                .destination();
    }

    private Optional<String> first(String alias, String host, String keyword) {
        return values(alias, host, keyword).findFirst();
    }

    private Stream<String> values(String alias, String host, String keyword) {
        return settings.stream()
                .filter(setting -> setting.keyword().equals(keyword)
                        && setting.under().stream().allMatch(block -> block.holds(alias, host)))
                .map(Setting::value);
    }

    private void read(String text, List<SshBlock> around, int depth) {
        List<SshBlock> under = around;
        for (String line : text.lines().toList()) {
            List<String> words = SshWords.of(line);
            if (endless || words.size() < 2) {
                continue;
            }
            String keyword = words.getFirst().toLowerCase(Locale.ROOT);
            List<String> values = words.subList(1, words.size());
            switch (keyword) {
                case "host" -> {
                    under = inside(around, SshBlock.host(values));
                    values.stream().filter(SshBlock::plain).forEach(aliases::add);
                }
                case "match" -> {
                    under = inside(around, SshBlock.match(values));
                    if (!SshBlock.judged(values)) {
                        unjudged.add(line.strip());
                    }
                }
                case "include" -> {
                    for (String pattern : values) {
                        for (String included : endless ? List.<String>of() : computer.texts(pattern)) {
                            endless = endless || depth == DEEPEST;
                            read(included, under, depth + 1);
                        }
                    }
                }
                default -> settings.add(new Setting(under, keyword, values.getFirst()));
            }
        }
    }

    /** What is included inside of a block holds only where the block does. */
    private static List<SshBlock> inside(List<SshBlock> around, SshBlock block) {
        List<SshBlock> all = new ArrayList<>(around);
        all.add(block);
        return List.copyOf(all);
    }

    private record Setting(List<SshBlock> under, String keyword, String value) {}
}
