// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.argocd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.platform.GitRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** What a newer Hearth does with files that their owner changed or removed. */
class WrittenTest {
    private static final String OLD = "      containers:\n      - image: quay.io/argoproj/argocd:v3.5.5\n";
    private static final String NEW = OLD.replace("v3.5.5", "v4.0.0");
    private final TreeMap<String, String> branch = new TreeMap<>();

    private Written.Changes write(Map<String, String> wanted) {
        return write(wanted, path -> false);
    }

    private Written.Changes write(Map<String, String> wanted, Predicate<String> upgraded) {
        Written.Changes changes =
                Written.of(branch, "home").orElse(Written.nothing("home")).changes(wanted, branch, upgraded);
        branch.putAll(changes.put());
        return changes;
    }

    @Test
    void theOwnersFileStaysAndItsImageIsNamedAgainAndAgain() {
        write(Map.of("server.yaml", OLD, "other.yaml", OLD));
        branch.put("server.yaml", "# mine\n" + OLD);
        assertEquals(
                List.of(), write(Map.of("server.yaml", OLD, "other.yaml", OLD)).images());
        for (int look = 0; look < 2; look++) {
            Written.Changes changes = write(Map.of("server.yaml", NEW, "other.yaml", NEW));
            assertEquals(List.of("server.yaml"), changes.kept());
            assertEquals(List.of("server.yaml quay.io/argoproj/argocd:v4.0.0"), changes.images());
            assertEquals(look == 1, changes.none());
        }
        assertEquals("# mine\n" + OLD, branch.get("server.yaml"));
        assertEquals(NEW, branch.get("other.yaml"));
        branch.put("server.yaml", "# mine\n" + NEW);
        assertEquals(
                List.of(), write(Map.of("server.yaml", NEW, "other.yaml", NEW)).images());
    }

    /**
     * Another computer upgraded the cluster: its files are neither taken back nor removed, and the owner's stay known
     * as theirs.
     */
    @Test
    void whatANewerVersionConsistsOfStays() {
        write(Map.of(
                "argocd/server.yaml", NEW, "argocd/new.yaml", NEW, "argocd/mine.yaml", NEW, "traefik/old.yaml", OLD));
        branch.put("argocd/mine.yaml", "# mine\n" + NEW);
        Map<String, String> before = Map.copyOf(branch);
        Map<String, String> older = Map.of("argocd/server.yaml", OLD, "argocd/old.yaml", OLD, "traefik/old.yaml", OLD);
        assertTrue(write(older, path -> path.startsWith("argocd/")).none());
        assertEquals(before, branch);
        Written.Changes taken = write(older);
        assertEquals(List.of("argocd/new.yaml"), taken.remove());
        assertEquals(OLD, taken.put().get("argocd/server.yaml"));
    }

    @Test
    void aFileThatItsOwnerRemovedStaysAway() {
        write(Map.of("server.yaml", OLD));
        branch.remove("server.yaml");
        assertTrue(write(Map.of("server.yaml", NEW)).none());
        assertEquals(List.of(GitRecord.FILE), List.copyOf(branch.keySet()));
    }
}
