// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases are from ssh_config(5). The expected results were compared with {@code ssh -G}. */
class SshConfigTest {
    private static final String CONFIG = """
            # home
            Host pi4 pi5
                User pi
                IdentityFile ~/.ssh/pi

            Host pi4
                HostName 192.168.1.11
                Port=2222
                User unused

            Host pi5
                HostName = "%h.home.arpa"
                ProxyJump bastion

            Host bastion
                HostName gate.example.com
                User=ann
                Port 2022

            Host *.lab !bad.lab
                User root

            Host good.lab bad.lab
                HostName 10.0.0.9

            Host far
                ProxyCommand nc -X 5 %h %p   # through a proxy

            Host *
                User fallback
                IdentityFile %d/.ssh/id_ed25519
            """;

    private final SshConfig config = SshConfig.parse(CONFIG, pattern -> List.of());

    @ParameterizedTest
    @CsvSource({
        "pi4, 192.168.1.11, pi, 2222, ~/.ssh/pi, '', false",
        "pi5, pi5.home.arpa, pi, '', ~/.ssh/pi, ann@gate.example.com:2022, false",
        "bastion, gate.example.com, ann, 2022, ~/.ssh/id_ed25519, '', false",
        "good.lab, 10.0.0.9, root, '', ~/.ssh/id_ed25519, '', false",
        "bad.lab, 10.0.0.9, fallback, '', ~/.ssh/id_ed25519, '', false",
        "far, far, fallback, '', ~/.ssh/id_ed25519, '', true",
    })
    void firstValueOfEachKeywordWins(
            String alias, String host, String user, String port, String key, String jump, boolean usesProxyCommand) {
        assertEquals(new SshHost(alias, host, user, port, key, jump, usesProxyCommand), config.resolve(alias));
    }

    @Test
    void listsLiteralHostsInFileOrder() {
        assertEquals(
                List.of("pi4", "pi5", "bastion", "good.lab", "bad.lab", "far"),
                config.hosts().stream().map(SshHost::alias).toList());
    }

    @Test
    void includeInsideBlockAppliesOnlyToThatBlock() {
        Map<String, String> files = Map.of(
                "conf.d/*", "Host nas\n  HostName 192.168.1.5\n", "only-pi", "User inner\nHost pi*\n  Port 99\n");
        SshConfig included = SshConfig.parse(
                "Include conf.d/* missing\nHost pi4\n  Include only-pi\n  User outer\nHost pi6\n  HostName 192.168.1.16\n",
                pattern -> files.containsKey(pattern) ? List.of(files.get(pattern)) : List.of());
        assertEquals(
                List.of("nas", "pi4", "pi6"),
                included.hosts().stream().map(SshHost::alias).toList());
        assertEquals("192.168.1.5", included.resolve("nas").host());
        assertEquals(new SshHost("pi4", "pi4", "inner", "99", "", "", false), included.resolve("pi4"));
        assertEquals(new SshHost("pi6", "192.168.1.16", "", "", "", "", false), included.resolve("pi6"));
    }

    @Test
    void stopsAtIncludeDepthLimit() {
        AtomicInteger readCount = new AtomicInteger();
        String mutual = "Include conf.d/*\n";
        assertTrue(SshConfig.parse(mutual, pattern -> {
                    readCount.incrementAndGet();
                    return List.of(mutual, mutual, mutual, mutual);
                })
                .isIncludeDepthExceeded());
        assertEquals(17, readCount.get());
        assertFalse(
                SshConfig.parse(mutual, pattern -> readCount.incrementAndGet() < 17 + 17 ? List.of(mutual) : List.of())
                        .isIncludeDepthExceeded());
    }

    @Test
    void appliesOnlySupportedMatchCriteria() {
        SshConfig match = SshConfig.parse("""
                Host one
                    HostName 10.0.0.1
                Host two
                Match host 10.0.0.*
                    User byhost
                Match originalhost two,three
                    User byalias
                Match exec "true"
                    User byexec
                Match user root host *
                    User byuser
                Match all
                    Port 23
                """, pattern -> List.of());
        assertEquals(new SshHost("one", "10.0.0.1", "byhost", "23", "", "", false), match.resolve("one"));
        assertEquals(new SshHost("two", "two", "byalias", "23", "", "", false), match.resolve("two"));
    }

    /** Compared with {@code ssh -G} of OpenSSH 9.2, except for the Host line without a name, which ssh rejects. */
    @Test
    void parsesMessyConfigLikeOpenSsh() {
        String text = """
                \tHOST\t=\t"pi 1"   pi1
                    hostname=192.168.1.21\r
                  User\t  ann\r
                \tIdentityFile "~/.ssh/old key"
                    IdentityFile ~/.ssh/%h-%r-%p_%n
                    IdentityFile ~/.ssh/100%%h
                    Port 2201
                Host pi2 # the new one
                    HostName %h.home.arpa
                    IdentityFile ${HOME}/.ssh/pi2
                    ProxyJump gate
                Host gate
                    HostName %h.example.com
                    ProxyJump pi2
                Host pi3
                    ProxyJump none
                    ProxyJump gate
                Match !host pi3 user bob
                    Port 99
                Match !originalhost pi3
                    Port 2299
                match exec "test -e /tmp/away"
                    ProxyJump gate
                NoSuchKeyword yes
                Host
                Host *
                    User fallback
                    IdentityFile none
                """;
        SshConfig parsed = SshConfig.parse(text, new SshConfig.LocalSystem() {
            @Override
            public List<String> readFiles(String pattern) {
                return List.of();
            }

            @Override
            public boolean fileExists(String path) {
                return !path.equals("~/.ssh/old key");
            }
        });
        assertEquals(
                List.of("pi 1", "pi1", "pi2", "gate", "pi3"),
                parsed.hosts().stream().map(SshHost::alias).toList());
        assertEquals(
                new SshHost("pi1", "192.168.1.21", "ann", "2201", "~/.ssh/192.168.1.21-ann-2201_pi1", "", false),
                parsed.resolve("pi1"));
        assertEquals(
                new SshHost(
                        "pi2",
                        "pi2.home.arpa",
                        "fallback",
                        "2299",
                        "~/.ssh/pi2",
                        "fallback@gate.example.com:2299",
                        false),
                parsed.resolve("pi2"));
        assertEquals(
                "fallback@pi2.home.arpa:2299",
                parsed.resolve("gate").jump(),
                "resolution terminates for two hosts that are each other's jump host");
        assertEquals(new SshHost("pi3", "pi3", "fallback", "", "", "", false), parsed.resolve("pi3"));
        assertEquals(List.of("match exec \"test -e /tmp/away\""), parsed.unsupportedMatches());
    }

    @Test
    void usesFirstOfSeveralIdentityFiles() {
        SshConfig parsed = SshConfig.parse("Host a\nIdentityFile %%h/%d/x%z\nIdentityFile ~/b\n", pattern -> List.of());
        assertEquals("%h/~/x%z", parsed.resolve("a").key());
    }

    /**
     * The expected paths are those that {@code ssh -v} of OpenSSH 9.2 tries as root on a host named vm.home.arpa,
     * except for the undefined variable, at which ssh exits.
     */
    @Test
    void expandsTokensAndEnvironmentVariables() {
        SshConfig.LocalSystem localSystem = new SshConfig.LocalSystem() {
            @Override
            public List<String> readFiles(String pattern) {
                return List.of();
            }

            @Override
            public Optional<String> resolveToken(char token) {
                return Optional.ofNullable(
                        Map.of('u', "root", 'i', "0", 'l', "vm.home.arpa").get(token));
            }

            @Override
            public Optional<String> environmentVariable(String name) {
                return name.equals("KEYS") ? Optional.of("/media/$keys") : Optional.empty();
            }
        };
        for (String[] path : new String[][] {
            {"~/.ssh/%u_%i_%L_%l_%%_%n_%h_%p_%r_%k", "~/.ssh/root_0_vm_vm.home.arpa_%_pi_pi.home.arpa_2200_root_nas"},
            {"${NOT_THERE}/x", ""},
            {"${KEYS}/x_%u", "/media/$keys/x_root"},
            {"~root/y", "~/y"},
            {"${HOME}/.ssh/pi", "~/.ssh/pi"},
            {"%d/.ssh/%%u", "~/.ssh/%u"},
            {"~/%C", "~/5a0d7db7e22cc746a100d5241417535a114d227e"},
        }) {
            SshConfig parsed = SshConfig.parse(
                    "Host pi\nHostName %h.home.arpa\nPort 2200\nHostKeyAlias nas\nIdentityFile " + path[0]
                            + "\nProxyJump %r@%h-%n-%d\n",
                    localSystem);
            assertEquals(
                    new SshHost("pi", "pi.home.arpa", "", "2200", path[1], "root@pi.home.arpa-pi-%d", false),
                    parsed.resolve("pi"));
        }
        for (String[] agent : new String[][] {
            {"~/agent.sock", "~/agent.sock"},
            {"$KEYS", "/media/$keys"},
            {"none", ""},
            {"SSH_AUTH_SOCK", ""},
            {"$NOT_THERE", ""}
        }) {
            assertEquals(
                    agent[1],
                    SshConfig.parse(
                                    "Host pi\nIdentityAgent /of/pi\nHost *\nIdentityAgent " + agent[0] + "\n",
                                    localSystem)
                            .agentSocket("")
                            .orElse(""));
        }
    }

    @Test
    void keepsProxyJumpChainsAndHonorsNone() {
        SshConfig jumps = SshConfig.parse(
                "Host a\nProxyJump one,two\nHost b\nProxyJump none\nHost c\nProxyJump ann@192.168.1.1:2200\nHost *\nProxyJump d\n",
                pattern -> List.of());
        assertEquals(
                List.of("one,two", "", "ann@192.168.1.1:2200"),
                jumps.hosts().stream().map(SshHost::jump).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ann@192.168.1.11:2222|ann@192.168.1.11:2222",
                "  192.168.1.11  |192.168.1.11",
                "ssh pi@node1.home.arpa|pi@node1.home.arpa",
                "ssh -p 2200 pi@node1|pi@node1:2200",
                "ssh pi@node1 -p2200|pi@node1:2200",
                "ssh://pi@node1:22/|pi@node1:22",
                "pi@node1,|pi@node1",
                "pi@node1   # the one in the attic|pi@node1",
                "192.168.1.300|-",
                "ann@192.168.1.11:70000|-",
                "two words|-",
                "ann@@host|-",
                "$(reboot)|-",
            })
    void parsesCommonHostLineFormats(String line, String expected) {
        SshHostList lines = SshHostList.parse("# comment\n\n" + line + "\n");
        assertEquals(
                expected,
                lines.hosts().isEmpty() ? "-" : lines.hosts().getFirst().destination());
        assertEquals(
                expected.equals("-") ? List.of(new SshHostList.InvalidLine(3, line)) : List.of(), lines.invalidLines());
    }
}
