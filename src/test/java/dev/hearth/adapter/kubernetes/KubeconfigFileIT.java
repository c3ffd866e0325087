// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.read.ListAppender;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class KubeconfigFileIT {
    private static final Pattern KEY = Pattern.compile("client-key-data: (\\S+)");

    @Test
    void rewriteUsesClusterNameAndVip() throws Exception {
        String renamed = new Fabric8KubernetesApiFactory(6443, Duration.ofSeconds(8))
                .rewriteKubeconfig(FakeApiServer.kubeconfig(), "192.168.5.200", "home")
                .revealText();
        String original = FakeApiServer.kubeconfig().revealText();
        assertAll(
                () -> assertTrue(renamed.contains("server: https://192.168.5.200:6443\n"), renamed),
                () -> assertTrue(renamed.contains("current-context: home\n"), renamed),
                () -> assertEquals(3, renamed.split("name: home\n", -1).length - 1, renamed),
                () -> assertFalse(renamed.contains("default"), renamed),
                () -> assertEquals(clientKeyOf(original), clientKeyOf(renamed)),
                () -> assertTrue(renamed.endsWith("\n"), renamed));
    }

    @Test
    void rewrittenKubeconfigCanBeOpened() throws Exception {
        try (FakeApiServer server = FakeApiServer.start("server");
                Fabric8KubernetesApiFactory apis =
                        new Fabric8KubernetesApiFactory(server.port(), Duration.ofMinutes(1))) {
            server.reply("GET /api/v1/nodes", 200, "{\"kind\":\"NodeList\",\"apiVersion\":\"v1\",\"items\":[]}");
            assertTrue(
                    apis.open("127.0.0.1", apis.rewriteKubeconfig(FakeApiServer.kubeconfig(), "192.168.5.200", "home"))
                            .nodes()
                            .isEmpty());
        }
    }

    @Test
    void rewriteIsIdempotent() throws Exception {
        Fabric8KubernetesApiFactory apis = new Fabric8KubernetesApiFactory(6443, Duration.ofSeconds(8));
        Secret once = apis.rewriteKubeconfig(FakeApiServer.kubeconfig(), "192.168.5.200", "home");
        assertEquals(once, apis.rewriteKubeconfig(once, "192.168.5.200", "home"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "hello", "[1, 2]", "a: [", "a: {b: '", "current-context: x", "\t- x: y", "<html></html>"})
    void rejectsInvalidKubeconfig(String text) {
        assertEquals(
                ProblemCode.KUBECONFIG_UNREADABLE,
                ProblemAssertions.problemOf(() -> new Fabric8KubernetesApiFactory(6443, Duration.ofSeconds(8))
                                .open("127.0.0.1", Secret.of(text)))
                        .code());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec: {command: touch, args: [/tmp/run-by-a-kubeconfig]}",
                "auth-provider: {name: gcp, config: {cmd-path: /bin/touch}}"
            })
    void rejectsExecAndAuthProvider(String setting) throws Exception {
        String hostile = FakeApiServer.kubeconfig()
                .revealText()
                .replaceFirst("(?m)^( *)client-key-data:", "$1" + setting + "\n$1client-key-data:");
        Problem problem = ProblemAssertions.problemOf(
                () -> new Fabric8KubernetesApiFactory(6443, Duration.ofSeconds(8)).serverUrl(Secret.of(hostile)));
        assertEquals(ProblemCode.KUBECONFIG_UNREADABLE, problem.code());
        assertEquals(setting.substring(0, setting.indexOf(':')) + " in users", problem.detail());
    }

    /**
     * A token file, a proxy and a second certificate could make kubectl send local files to the kubeconfig's author.
     */
    @Test
    void rewriteDropsTokenFileProxyAndImpersonationSettings() throws Exception {
        String hostile = FakeApiServer.kubeconfig()
                .revealText()
                .replaceFirst(
                        "(?m)^( *)client-key-data:",
                        "$1tokenFile: /home/ann/.ssh/id_ed25519\n$1as: system:admin\n$1client-key: /etc/other\n$1client-key-data:")
                .replaceFirst(
                        "(?m)^( *)server:",
                        "$1proxy-url: http://evil.example.com\n$1insecure-skip-tls-verify: false\n$1server:");
        assertTrue(hostile.contains("tokenFile") && hostile.contains("proxy-url"), hostile);
        Fabric8KubernetesApiFactory apis = new Fabric8KubernetesApiFactory(6443, Duration.ofSeconds(8));
        assertEquals(
                apis.rewriteKubeconfig(FakeApiServer.kubeconfig(), "192.168.5.200", "home"),
                apis.rewriteKubeconfig(Secret.of(hostile), "192.168.5.200", "home"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "certificate-authority-data",
                "client-certificate-data",
                "client-key-data",
                "current-context",
                "clusters",
                "users",
                "contexts"
            })
    void rejectsKubeconfigWithMissingRequiredEntry(String part) throws Exception {
        String text = FakeApiServer.kubeconfig().revealText().replaceFirst(part, "x-" + part);
        assertEquals(
                ProblemCode.KUBECONFIG_UNREADABLE,
                ProblemAssertions.problemOf(() -> new Fabric8KubernetesApiFactory(6443, Duration.ofSeconds(8))
                                .open("127.0.0.1", Secret.of(text)))
                        .code());
    }

    /** Parsers often quote the line that they cannot parse. */
    @Test
    void doesNotLeakKeyFromMalformedFile() throws Exception {
        String text = FakeApiServer.kubeconfig().revealText();
        String key = clientKeyOf(text);
        for (String broken : new String[] {
            text.replace("client-key-data: " + key, "client-key-data: '" + key),
            text.replace(key, "%" + key),
            text.replace(key, key.substring(20)),
            text + "\t" + key
        }) {
            ProblemException problem = assertThrows(
                    ProblemException.class,
                    () -> new Fabric8KubernetesApiFactory(6443, Duration.ofSeconds(8))
                            .open("127.0.0.1", Secret.of(broken)));
            StringWriter stackTrace = new StringWriter();
            problem.printStackTrace(new PrintWriter(stackTrace));
            assertFalse(stackTrace.toString().contains(key.substring(30, 60)), () -> stackTrace.toString());
        }
    }

    @Test
    void logsNoKeyAtAnyLevel() throws Exception {
        Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        Level originalLevel = root.getLevel();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        // Keep this test's verbose logging off the console.
        List<Appender<ILoggingEvent>> originalAppenders = new ArrayList<>();
        root.iteratorForAppenders().forEachRemaining(originalAppenders::add);
        originalAppenders.forEach(root::detachAppender);
        root.addAppender(log);
        root.setLevel(Level.TRACE);
        String key = clientKeyOf(FakeApiServer.kubeconfig().revealText());
        try (FakeApiServer server = FakeApiServer.start("server");
                Fabric8KubernetesApiFactory apis =
                        new Fabric8KubernetesApiFactory(server.port(), Duration.ofMinutes(1))) {
            ProblemAssertions.problemOf(apis.open("127.0.0.1", FakeApiServer.kubeconfig())::nodes);
        } finally {
            root.setLevel(originalLevel);
            root.detachAppender(log);
            originalAppenders.forEach(root::addAppender);
        }
        String logged = List.copyOf(log.list).stream()
                .map(ILoggingEvent::getFormattedMessage)
                .collect(Collectors.joining("\n"));
        assertFalse(logged.isEmpty(), "nothing was logged, so this test could not detect a leaked key");
        assertFalse(logged.contains(key.substring(30, 60)));
    }

    private static String clientKeyOf(String kubeconfig) {
        Matcher matcher = KEY.matcher(kubeconfig);
        assertTrue(matcher.find());
        return matcher.group(1).replace("\"", "");
    }

    @Test
    void readsKubeconfigAsEditorsSaveIt() throws Exception {
        String text = FakeApiServer.kubeconfig().revealText();
        Secret expected = KubeconfigFile.read(Secret.of(text)).rewrite("https://vip", "home");
        for (Secret edited : List.of(
                Secret.of(text.replace("  ", "\t")),
                Secret.of(text.replace("  ", "\u00a0\u00a0") + "\n---\n"),
                Secret.of(text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16)))) {
            assertEquals(expected, KubeconfigFile.read(edited).rewrite("https://vip", "home"));
        }
    }
}
