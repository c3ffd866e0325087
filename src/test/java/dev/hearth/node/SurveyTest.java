// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Arch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SurveyTest {
    private static final String ANSWER = """
            survey=1
            os.machine=aarch64
            net.address=lo 127.0.0.1/8 static
            net.address=eth0 192.168.5.11/24 dynamic
            net.neighbour=192.168.5.200 5a:91:d5:38:7f:3d
            net.pong=192.168.5.12
            os.sysctl=fs.inotify.max_user_instances 128
            old.k3s=v1.36.3+k3s1
            old.unit=k3s active
            old.config=home
            old.data=server
            end=ok
            """;

    @Test
    void whatANodeSaysIsRead() throws ProblemException {
        NodeFacts facts = NodeFacts.parse("node1", ANSWER);
        assertEquals(Optional.of(Arch.ARM64), facts.arch());
        assertEquals(List.of(new NodeFacts.Address("eth0", Ipv4.of("192.168.5.11"), 24, true)), facts.addresses());
        assertEquals(Optional.of("eth0"), facts.interfaceOf(Ipv4.of("192.168.5.11")));
        assertEquals(Optional.empty(), facts.interfaceOf(Ipv4.of("192.168.5.12")));
        assertEquals(Optional.of("5a:91:d5:38:7f:3d"), facts.neighbour(Ipv4.of("192.168.5.200")));
        assertTrue(facts.answersPing(Ipv4.of("192.168.5.12")));
        assertEquals(Optional.of(128L), facts.sysctl("fs.inotify.max_user_instances"));
    }

    @Test
    void aNodeIsForeignUnlessItIsBareOrThisClusters() throws ProblemException {
        assertFalse(NodeFacts.parse("node1", ANSWER).k3s().foreignTo("home"));
        assertTrue(NodeFacts.parse("node1", ANSWER).k3s().foreignTo("other"));
        assertTrue(NodeFacts.parse("node1", ANSWER.replace("old.config=home\n", ""))
                .k3s()
                .foreignTo("home"));
        assertFalse(NodeFacts.parse("node1", "survey=1\nend=ok\n").k3s().foreignTo("home"));
        // An uploaded program alone is what a broken run of ours leaves before it wrote its configuration.
        assertFalse(
                NodeFacts.parse("node1", "survey=1\nold.k3s=v1\nend=ok\n").k3s().foreignTo("home"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Welcome to node1!\nsurvey=1\nend=ok\n",
                "survey=1\nos.machine=x86_64\n",
                "survey=1\nno equals sign\nend=ok\n",
                "survey=2\nend=ok\n"
            })
    void anAnswerThatIsCutOrTalkedOverIsAProblem(String output) {
        ProblemException e = assertThrows(ProblemException.class, () -> Survey.parse("node1", output));
        assertEquals(ProblemCode.SURVEY_UNREADABLE, e.problem().code());
    }

    /** Runs on the machine that builds Hearth: the script is plain sh and its answer can be read. */
    @Test
    void theScriptRunsAndItsAnswerCanBeRead() throws IOException, InterruptedException, ProblemException {
        Survey survey = here("");
        assertEquals(Optional.of("Linux"), survey.one("os.system"));
        assertTrue(survey.number("res.memory-kib").orElseThrow() > 0);
        assertTrue(survey.number("time.now").orElseThrow() > 1.7e9);
        assertEquals(Files.exists(Path.of("/dev/kmsg")), survey.one("os.kmsg").isEmpty());
        assertTrue(survey.one("res.disk").isPresent() && survey.one("shell.tmp").isPresent(), survey.toString());
    }

    @Test
    void whatItKnowsOfTheLanIsSaidWithoutTheRest() throws IOException, InterruptedException, ProblemException {
        Survey survey = here("lan");
        assertTrue(!survey.all("net.address").isEmpty() && survey.one("os.name").isEmpty(), survey.toString());
    }

    @Test
    void theBriefOneSaysWhatANodeIsAndTriesNothing() throws IOException, InterruptedException, ProblemException {
        Survey survey = here("brief");
        assertTrue(NodeFacts.parse("here", text("brief")).arch().isPresent());
        assertTrue(
                survey.one("os.name").isPresent()
                        && survey.one("res.cpus").isPresent()
                        && !survey.all("net.address").isEmpty(),
                survey.toString());
        assertTrue(
                NodeFacts.parse("here", text("brief"))
                        .sysctl("fs.inotify.max_user_instances")
                        .isPresent(),
                "low limits are raised by what it says");
        assertEquals(Optional.empty(), survey.one("shell.tmp"), "a file was written");
        assertEquals(Optional.empty(), survey.one("res.disk"));
    }

    @ParameterizedTest
    @CsvSource({"NFT_COMPAT,complete", "NFT_CT,IP_NF_FILTER IP_NF_NAT IP_NF_TARGET_MASQUERADE"})
    void aKernelWithoutTheTablesOfIptablesWillDoWhereNftablesStandsIn(String option, String found)
            throws IOException, InterruptedException, ProblemException {
        String has = """
                NAMESPACES NET_NS PID_NS IPC_NS UTS_NS CGROUPS CGROUP_PIDS CGROUP_CPUACCT CGROUP_DEVICE CGROUP_FREEZER CGROUP_SCHED CPUSETS MEMCG SECCOMP KEYS VETH BRIDGE
                BRIDGE_NETFILTER IP_NF_TARGET_REJECT NETFILTER_XT_MATCH_ADDRTYPE NETFILTER_XT_MATCH_CONNTRACK NETFILTER_XT_MATCH_COMMENT NETFILTER_XT_MATCH_MULTIPORT
                NETFILTER_XT_MATCH_STATISTIC NF_NAT POSIX_MQUEUE VXLAN OVERLAY_FS NF_TABLES""".replace('\n', ' ');
        assertEquals(
                Optional.of(found),
                where("zcat() { printf 'CONFIG_%s=m\\n' " + has + " " + option + "; }")
                        .one("os.kconfig"));
    }

    /** wget(1), "Exit status". */
    @ParameterizedTest
    @CsvSource({"0,0", "4,4", "5,5", "6,0", "8,0"})
    void anyAnswerOfAServerWillDoWithoutCurlToo(int wget, String said)
            throws IOException, InterruptedException, ProblemException {
        String played = "command() { [ $2 != curl ] && type $2; }; wget() { return " + wget + "; }";
        assertEquals(
                List.of("https://ghcr.io/v2/ " + said + " " + wget),
                Survey.parse("here", text(played, "https://ghcr.io/v2/", "")).all("net.out"));
    }

    @Test
    void whereNothingCanBeWrittenItSaysSoAndAsksNothingElse()
            throws IOException, InterruptedException, ProblemException {
        Survey survey = where("mktemp() { return 1; }; TMPDIR=/full");
        assertEquals(
                List.of("no", "/full"),
                List.of(
                        survey.one("shell.tmp").orElseThrow(),
                        survey.one("os.readonly").orElseThrow()));
        assertEquals(Optional.empty(), survey.one("os.system"));
    }

    @Test
    void aVolumeIsOnTheDiskThatItIsOn() throws IOException, InterruptedException, ProblemException {
        String played = """
                df() { printf 'Filesystem\\n/dev/mapper/ubuntu--vg-ubuntu--lv\\n'; }
                lsblk() { case $1 in -*d*) d=1 ;; *) d=3 ;; esac; printf 'lvm  ubuntu--vg-ubuntu--lv      0\\npart sda3                       0\\ndisk sda                   usb  1\\n' | head -n $d; }""";
        assertEquals(
                List.of("sda usb 1"),
                where(played).words("res.media").stream()
                        .map(words -> String.join(" ", words))
                        .toList());
    }

    @Test
    void aLaptopSaysWhatItDoesWhenItsLidIsClosed() throws IOException, InterruptedException, ProblemException {
        String played =
                "ls() { :; }; busctl() { case $5 in *Power) echo 's \"\"' ;; *) echo 's \"suspend\"' ;; esac; }";
        assertEquals(
                List.of("HandleLidSwitch suspend", "HandleLidSwitchExternalPower"),
                where(played).all("os.lid"));
        assertEquals(List.of(), where("ls() { false; }").all("os.lid"));
    }

    @Test
    void aFirewallForIpv6AloneIsInNobodysWay() throws IOException, InterruptedException, ProblemException {
        String rules = Stream.of("ip filter", "ip6 filter", "inet mine")
                .map(table -> "table " + table
                        + " {\n\tchain FORWARD {\n\t\ttype filter hook forward priority filter; policy drop;\n\t}\n}\n")
                .collect(Collectors.joining());
        assertEquals(
                List.of("inet mine FORWARD forward"),
                where("systemctl() { false; }; iptables() { :; }; nft() { echo '" + rules + "'; }")
                        .all("net.byhand"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http_proxy=http://proxy:3128",
                "HTTP_PROXY=http://me:s3cret@proxy:3128",
                "export https_proxy='http://me:s3cret/p@ss@proxy:3128'"
            })
    void whatAProxyAsksForIsNotSaid(String line) throws IOException, InterruptedException, ProblemException {
        String played = "systemctl() { [ $1 = show-environment ] && cat <<'END'\n" + line + "\n"
                + line.replace("http://", "").replace("3128", "3129") + "\nEND\n}";
        List<String> proxies = where(played).all("net.proxy");
        assertTrue(
                proxies.containsAll(List.of("http://proxy:3128", "proxy:3129"))
                        && !proxies.toString().contains("@"),
                proxies::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "etcd-arg: [\"heartbeat-interval=500\", \"election-timeout=5000\"]|5000",
                "- election-timeout=1000|1000",
                "# election-timeout=1|",
                "debug: true|"
            })
    void howPatientEtcdIsStandsInItsConfiguration(String line, @Nullable String election, @TempDir Path folder)
            throws Exception {
        String config =
                Files.writeString(folder.resolve("config.yaml"), line + "\n").toString();
        String output = run(Scripts.TEXT.replace("/etc/rancher/k3s/config.yaml", config), "", "brief");
        assertEquals(Optional.ofNullable(election), Survey.parse("here", output).one("old.election"));
    }

    /** @param played programs as functions of the shell, found before the machine's own */
    private static Survey where(String played) throws IOException, InterruptedException, ProblemException {
        return Survey.parse("here", text(played, "", ""));
    }

    private static Survey here(String extent) throws IOException, InterruptedException, ProblemException {
        return Survey.parse("here", text(extent));
    }

    private static String text(String extent) throws IOException, InterruptedException {
        return text("", "", extent);
    }

    private static String text(String played, String urls, String extent) throws IOException, InterruptedException {
        return run(played + "\n" + Scripts.TEXT, urls, extent);
    }

    private static String run(String script, String urls, String extent) throws IOException, InterruptedException {
        Process sh = new ProcessBuilder(
                        "sh",
                        "-c",
                        script,
                        "hearth",
                        "192.0.2.1",
                        "",
                        urls,
                        System.getProperty("java.io.tmpdir"),
                        extent)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(sh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, sh.waitFor());
        return output;
    }
}
