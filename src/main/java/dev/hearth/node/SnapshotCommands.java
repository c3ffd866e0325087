// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.port.RemoteCommand;
import java.time.Duration;

/** What is said to a server about snapshots of etcd (k3s documentation, "k3s etcd-snapshot"). */
public final class SnapshotCommands {
    /**
     * What the server has itself is told too, unless a restore to something else is under way there: it may have half
     * of its data then. $1 their folder
     */
    private static final String LIST = """
            echo survey=1
            for f in "$1"/*; do
              case $f in *.part) continue ;; esac
              [ -f "$f" ] && echo "snapshot=$(stat -c '%s %Y' "$f") $(basename "$f")"
            done
            d=${1%/*}
            n=$d/etcd/member/snap/db
            case $(cat "$d/../hearth-restore" 2>/dev/null) in
              '' | now@*' resetting '* | now@*' restored '*) [ ! -f "$n" ] || echo "now=$(stat -c '%s %Y' "$n")" ;;
            esac
            echo end=ok
            """;
    /** Disabled as well: a server that loses its power meanwhile must not come back with what it had. */
    private static final String STOP = """
            systemctl disable "$1" 2>/dev/null
            systemctl stop "$1"
            """;

    private static final String START = """
            set -e
            systemctl enable "$1" 2>/dev/null
            systemctl reset-failed "$1" 2>/dev/null || true
            systemctl start --no-block "$1"
            """;
    /**
     * As k3s itself does with the data of the server that it resets; what was begun there for another restore ends
     * first. The mark is whole or absent, also after a power cut. $1 the mark's path, $2 its text
     */
    private static final String CLEAR = """
            set -eu
            while systemctl is-active -q hearth-cluster-reset; do sleep 1; done
            d=/var/lib/rancher/k3s/server/db
            if [ -d "$d/etcd" ]; then mv "$d/etcd" "$d/etcd-old-$(date +%s)"; fi
            umask 077
            printf '%s\\n' "$2" > "$1.part"
            sync "$1.part" || sync
            mv "$1.part" "$1"
            """;
    /**
     * On the disk before it returns: a mark that came back with the power, after those of the others went, would make
     * them lose their data again.
     */
    private static final String FORGET = """
            rm -f -- "$1"
            f=${1%/*}
            [ ! -d "$f" ] || sync "$f" || sync
            """;

    private SnapshotCommands() {}

    /** {@link SnapshotFiles#parse} reads the answer. */
    static RemoteCommand list() {
        return RemoteCommand.script("list-snapshots", LIST, K3sPaths.SNAPSHOTS).asRoot();
    }

    /** k3s adds the node's name and the time. */
    public static RemoteCommand take(String name) {
        return RemoteCommand.of("take-snapshot", "k3s", "etcd-snapshot", "save", "--name", name)
                .asRoot()
                .within(Duration.ofMinutes(5));
    }

    public static RemoteCommand stop(String unit) {
        return RemoteCommand.script("disable-unit", STOP, unit).asRoot().within(Duration.ofMinutes(3));
    }

    public static RemoteCommand start(String unit) {
        return RemoteCommand.script("enable-unit", START, unit).asRoot();
    }

    /**
     * Makes a server that does not run the only member of its cluster, with the content of a snapshot, and leaves a
     * mark.
     *
     * @param snapshot its path; empty for what the server has itself
     * @param begun what the mark says until it is done
     */
    public static RemoteCommand reset(String config, String snapshot, String mark, String begun) {
        return RemoteCommand.script("reset-cluster", Scripts.RESET, config, snapshot, K3sPaths.RESTORE, mark, begun)
                .asRoot()
                .within(Duration.ofMinutes(10));
    }

    /** Puts the data of another server aside, and leaves a mark. */
    public static RemoteCommand clear(String mark) {
        return RemoteCommand.script("clear-etcd", CLEAR, K3sPaths.RESTORE, mark)
                .asRoot()
                .within(Duration.ofMinutes(10));
    }

    /** Takes the mark away. */
    public static RemoteCommand forget() {
        return RemoteCommand.script("forget-restore", FORGET, K3sPaths.RESTORE).asRoot();
    }
}
