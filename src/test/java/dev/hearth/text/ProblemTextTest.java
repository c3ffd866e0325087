// SPDX-License-Identifier: Apache-2.0
package dev.hearth.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.net.ConflictCode;
import dev.hearth.domain.net.Owner;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProblemTextTest {
    private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);

    @Test
    void anArgumentThatNamesATextStandsForIt() {
        String found = of(conflict(ConflictCode.OVERLAP, "@owner.node:node1", "@owner.dhcp"))
                .found();
        assertTrue(
                found.toLowerCase(Locale.ENGLISH).contains(ENGLISH.get("owner.node", Map.of("name", "node1"))), found);
        assertTrue(found.contains(ENGLISH.get("owner.dhcp")), found);
        assertTrue(found.contains("192.168.5.9"), found);
    }

    @Test
    void anArgumentThatNamesNoTextIsShownAsItIs() {
        Problem typed =
                Problem.blocking(ProblemCode.FIELD_INVALID, Map.of("found", "@home", "required", "@shape.ipv4"));
        assertTrue(of(typed).found().contains("@home"));
        assertTrue(
                of(typed)
                        .required()
                        .toLowerCase(Locale.ENGLISH)
                        .contains(ENGLISH.get("shape.ipv4").toLowerCase(Locale.ENGLISH)),
                of(typed).required());
        assertTrue(of(Problem.blocking(ProblemCode.FIELD_INVALID, Map.of("found", "a:b$1\\", "required", "{found}")))
                .found()
                .contains("a:b$1\\"));
    }

    @ParameterizedTest
    @EnumSource(value = ConflictCode.class, names = "OVERLAP", mode = EnumSource.Mode.EXCLUDE)
    void eachCollisionHasWordsOfItsOwn(ConflictCode code) {
        ProblemText own = of(conflict(code, "@owner.pool", "@owner.vip"));
        ProblemText overlap = of(conflict(ConflictCode.OVERLAP, "@owner.pool", "@owner.vip"));
        assertNotEquals(overlap.title(), own.title());
        assertNotEquals(overlap.found(), own.found());
        assertNotEquals(overlap.required(), own.required());
        assertNotEquals(overlap.why(), own.why());
        assertNotEquals(overlap.fix(), own.fix());
    }

    @ParameterizedTest
    @EnumSource(
            value = ProblemCode.class,
            names = {
                "SSH_PASSWORD_MISSING",
                "SSH_PASSPHRASE_MISSING",
                "SUDO_PASSWORD_MISSING",
                "DNS_CREDENTIAL_MISSING",
                "GIT_TOKEN_MISSING"
            })
    void whoTypesACommandIsSentToNoPage(ProblemCode code) {
        String fix = of(Problem.blocking(code, Map.of("code", "command-line"))).fix();
        assertTrue(fix.contains("terminal") && fix.contains("secrets file"), fix);
    }

    @Test
    void whereARouterReservesAnAddressIsSaidToWhoHasThePage() {
        Problem dynamic = Problem.warning(
                ProblemCode.PREFLIGHT_ADDRESS_DYNAMIC, Map.of("node", "node1", "required", "192.168.1.11"));
        assertTrue(of(dynamic).fix().contains("the page Network"), of(dynamic).fix());
        assertFalse(of(dynamic.with("code", "command-line")).fix().contains("page"), "a terminal has none");
    }

    /** Two servers bear less than three with one that is slow. */
    @ParameterizedTest
    @EnumSource(
            value = ProblemCode.class,
            names = {"PREFLIGHT_DISK_MEDIA", "PREFLIGHT_DISK_SLOW"})
    void nobodyIsSentToTwoServersForADisk(ProblemCode code) {
        String fix = of(Problem.warning(code, Map.of("node", "node3"))).fix();
        assertTrue(fix.contains("unless that leaves two servers"), fix);
    }

    /** Who restarts all servers of a cluster at once has no quorum. */
    @Test
    void whatIsOnlyToldMayHaveOtherAdvice() {
        Map<String, String> node = Map.of("node", "node1");
        assertTrue(of(Problem.info(ProblemCode.PREFLIGHT_REBOOT, node)).fix().contains("one machine after the other"));
        assertEquals(
                "Restart node1 first.",
                of(Problem.warning(ProblemCode.PREFLIGHT_REBOOT, node)).fix());
    }

    @ParameterizedTest
    @EnumSource(value = ProblemCode.class, names = "PREFLIGHT_.*", mode = EnumSource.Mode.MATCH_ALL)
    void whatIsOnlyToldHasNothingToTick(ProblemCode code) {
        Problem told = Problem.info(code, Map.of("node", "node1"));
        assertFalse(of(told).fix().toLowerCase(Locale.ENGLISH).contains("tick this"), of(told).fix());
        String german = ProblemText.of(told, Texts.in(Locale.GERMAN)).fix();
        assertFalse(german.toLowerCase(Locale.GERMAN).contains("haken sie"), german);
    }

    @ParameterizedTest
    @EnumSource(Owner.Kind.class)
    void eachOwnerHasAName(Owner.Kind kind) {
        assertTrue(ENGLISH.has("owner." + kind.id()));
    }

    @Test
    void eachShapeThatADraftAsksForIsDescribedAndNoOther() throws IOException {
        Set<String> used = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/hearth/domain/cluster"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                Matcher matcher = Pattern.compile("\"([a-z0-9-]+)\",\\s*(?:[A-Za-z0-9]+::|text ->|word ->)")
                        .matcher(Files.readString(file));
                while (matcher.find()) {
                    used.add("shape." + matcher.group(1));
                }
            }
        }
        Set<String> described = new TreeSet<>();
        for (String line : Files.readAllLines(Path.of("resources/dev/hearth/texts/problems.properties"))) {
            if (line.startsWith("shape.")) {
                described.add(line.substring(0, line.indexOf('=')));
            }
        }
        assertEquals(described, used);
    }

    private static Problem conflict(ConflictCode code, String owner, String other) {
        return Problem.blocking(
                ProblemCode.ADDRESS_CONFLICT,
                Map.of("code", code.id(), "owner", owner, "other", other, "addresses", "192.168.5.9"));
    }

    private static ProblemText of(Problem problem) {
        return ProblemText.of(problem, ENGLISH);
    }
}
