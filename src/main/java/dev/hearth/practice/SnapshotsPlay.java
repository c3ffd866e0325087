// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.domain.cluster.Snapshot;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sConfig;
import dev.hearth.node.K3sPaths;
import dev.hearth.port.CommandResult;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Snapshots of the played cluster on one machine's disk, and what going back to one does there. */
final class SnapshotsPlay {
    private static final Duration RESET = Duration.ofSeconds(12);
    private final World world;
    private final PracticeNode node;
    private final Map<String, Saved> files = new LinkedHashMap<>();
    private @Nullable Reset reset;

    /** What the cluster held then. */
    private record Saved(Instant made, PracticeCluster.Content content) {}

    /**
     * k3s at work in a unit of its own.
     *
     * @param clean whether no earlier restore had left a mark
     */
    private record Reset(List<String> words, Instant ends, boolean clean) {}

    SnapshotsPlay(World world, PracticeNode node) {
        this.world = world;
        this.node = node;
    }

    CommandResult answer(String command, List<String> words, Instant now) {
        return switch (command) {
            case "list-snapshots" -> said(list(now));
            case "take-snapshot" -> take(words.getLast(), now);
            case "reset-cluster" -> reset(words.get(3));
            case "clear-etcd" -> clear(words.get(1));
            case "disable-unit" -> {
                node.service().stop();
                node.service().enable(false);
                yield said("");
            }
            case "enable-unit" -> {
                if (!words.getFirst().equals(node.service().unit())) {
                    yield new CommandResult(1, "", "");
                }
                node.service().enable(true);
                node.service().start(now);
                yield said("");
            }
            case "forget-restore" -> {
                node.delete(K3sPaths.RESTORE);
                yield said("");
            }
            default -> new CommandResult(127, "", command + ": not found\n");
        };
    }

    private String list(Instant now) {
        StringBuilder text = new StringBuilder("survey=1\n");
        files.forEach((name, saved) -> text.append("snapshot=6381600 ")
                .append(saved.made().getEpochSecond())
                .append(' ')
                .append(name)
                .append('\n'));
        boolean own = node.file(K3sPaths.RESTORE)
                .filter(mark -> !mark.text().startsWith(Snapshot.now(node.name()) + " "))
                .isEmpty();
        if (node.etcd() && own) {
            text.append("now=6381600 ").append(now.getEpochSecond()).append('\n');
        }
        return text.append("end=ok\n").toString();
    }

    private CommandResult take(String prefix, Instant now) {
        if (!node.service().running()) {
            return new CommandResult(1, "", "level=fatal msg=\"Error: connection refused\"\n");
        }
        String name = prefix + "-" + node.name() + "-" + now.getEpochSecond();
        files.put(name, new Saved(now, world.cluster().content()));
        return said("level=info msg=\"Snapshot " + name + " saved.\"\n");
    }

    /** Whoever asks again waits for the one that is at work. */
    void begin(List<String> words, Instant now) {
        if (reset == null) {
            reset = new Reset(
                    words, now.plus(RESET), node.file(K3sPaths.RESTORE).isEmpty());
            mark(words.getLast());
            node.keepEtcd(words.get(1).isEmpty());
        }
    }

    boolean resetting() {
        return reset != null;
    }

    boolean resettingOtherwise(List<String> words) {
        return reset != null && !reset.words().equals(words);
    }

    /** Without power it is never done. */
    void cut() {
        reset = null;
    }

    void tick(Instant now) {
        if (reset != null && !now.isBefore(reset.ends())) {
            end(reset, now);
            reset = null;
        }
    }

    /**
     * k3s refuses a configuration with another server's address, and one that runs; here, a file that was written over
     * is no snapshot any more.
     */
    private void end(Reset done, Instant now) {
        String path = done.words().get(1);
        boolean alone = node.file(done.words().getFirst())
                .flatMap(file -> K3sConfig.parse(file.text()))
                .filter(config -> !config.values().containsKey("server"))
                .isPresent();
        Saved saved = path.isEmpty()
                ? new Saved(now, world.cluster().content())
                : files.get(path.substring(path.lastIndexOf('/') + 1));
        if (alone
                && saved != null
                && node.file(path).isEmpty()
                && !node.service().running()) {
            world.cluster().resetTo(node, saved.content(), now);
            node.keepEtcd(true);
            mark(done.words().get(3));
        } else if (done.clean()) {
            node.keepEtcd(true);
            node.delete(K3sPaths.RESTORE);
        }
    }

    private CommandResult reset(String mark) {
        return node.file(K3sPaths.RESTORE)
                        .filter(file -> file.text().strip().equals(mark))
                        .isPresent()
                ? said("")
                : new CommandResult(
                        1, "", "level=fatal msg=\"starting kubernetes: preparing server: start managed database\"\n");
    }

    private CommandResult clear(String mark) {
        if (!node.data()) {
            return new CommandResult(2, "", "hearth: cannot create " + K3sPaths.RESTORE + ": Directory nonexistent\n");
        }
        node.keepEtcd(false);
        mark(mark);
        return said("");
    }

    private void mark(String text) {
        node.write(K3sPaths.RESTORE, new PracticeNode.Content(Secret.of(text + "\n"), "0600"));
    }

    private static CommandResult said(String words) {
        return new CommandResult(0, words, "");
    }
}
