// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.port.RemoteCommand;
import java.time.Duration;

/** The shell commands for etcd snapshots on a server (k3s documentation, "k3s etcd-snapshot"). */
public final class EtcdSnapshotCommands {
    /**
     * Also lists the server's current data, unless a restore of something else is in progress, when that data may be
     * incomplete. $1 is the snapshot directory.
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
    /**
     * Also disables the unit, so that a server that loses power in the meantime does not come back with its old data.
     */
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
     * Moves the data aside as k3s does on the server that it resets, after waiting for any reset from another restore.
     * The marker is written atomically, even across a power failure. $1 is the marker's path and $2 its content.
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
     * Syncs the removal to disk. A marker that reappeared after a power failure, with the other servers' markers gone,
     * would make them lose their data again.
     */
    private static final String REMOVE_MARKER = """
            rm -f -- "$1"
            f=${1%/*}
            [ ! -d "$f" ] || sync "$f" || sync
            """;

    private EtcdSnapshotCommands() {}

    /** Lists the snapshots. {@link EtcdSnapshotListParser#parse} parses the output. */
    static RemoteCommand list() {
        return RemoteCommand.script("list-snapshots", LIST, K3sPaths.SNAPSHOTS).asRoot();
    }

    /** Takes a snapshot. k3s appends the node name and a timestamp to the name. */
    public static RemoteCommand save(String name) {
        return RemoteCommand.of("take-snapshot", "k3s", "etcd-snapshot", "save", "--name", name)
                .asRoot()
                .withTimeout(Duration.ofMinutes(5));
    }

    public static RemoteCommand disableAndStop(String unit) {
        return RemoteCommand.script("disable-unit", STOP, unit).asRoot().withTimeout(Duration.ofMinutes(3));
    }

    public static RemoteCommand enableAndStart(String unit) {
        return RemoteCommand.script("enable-unit", START, unit).asRoot();
    }

    /**
     * Resets a stopped server to a single-member cluster with the content of a snapshot, and leaves a marker.
     *
     * @param snapshot the snapshot's path; empty to keep the server's current data
     * @param pendingMarker the content of the marker until the reset is done
     */
    public static RemoteCommand resetCluster(String config, String snapshot, String marker, String pendingMarker) {
        return RemoteCommand.script(
                        "reset-cluster",
                        NodeScripts.RESET,
                        config,
                        snapshot,
                        K3sPaths.RESTORE_MARKER,
                        marker,
                        pendingMarker)
                .asRoot()
                .withTimeout(Duration.ofMinutes(10));
    }

    /** Moves the etcd data of another server aside and leaves a marker. */
    public static RemoteCommand clearEtcdData(String marker) {
        return RemoteCommand.script("clear-etcd", CLEAR, K3sPaths.RESTORE_MARKER, marker)
                .asRoot()
                .withTimeout(Duration.ofMinutes(10));
    }

    /** Removes the restore marker. */
    public static RemoteCommand removeMarker() {
        return RemoteCommand.script("forget-restore", REMOVE_MARKER, K3sPaths.RESTORE_MARKER)
                .asRoot();
    }
}
