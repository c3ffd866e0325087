// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.CheckedPlan;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeHealth;
import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;

/** Restores an etcd snapshot, or resets the cluster to the current etcd data of one server. */
final class RestoreOperation extends Operation {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

    final BooleanProperty lossAccepted;
    private final List<String> lostServers;
    private final AsyncValue<List<LocalVolume>> newerVolumes;
    private final String snapshot;
    private final Optional<Instant> createdAt;

    private RestoreOperation(OperationContext context, String snapshot, Optional<Instant> createdAt) {
        super(context);
        this.snapshot = snapshot;
        this.createdAt = createdAt;
        lossAccepted = context.newConsent();
        newerVolumes = context.newQuery();
        lostServers = context.cluster().readingProperty().getValue().nodes().stream()
                .filter(node ->
                        node.planned() && node.role() == NodeRole.SERVER && node.state() == NodeHealth.State.OFFLINE)
                .map(NodeHealth::name)
                .toList();
    }

    static MaintenanceAction of(EtcdSnapshot snapshot) {
        return snapshot.origin() == EtcdSnapshot.Origin.NOW
                ? continueFrom(snapshot.node())
                : new MaintenanceAction(
                        "restore",
                        Icon.STALE,
                        snapshot.node(),
                        context -> new RestoreOperation(context, snapshot.name(), Optional.of(snapshot.createdAt())));
    }

    static MaintenanceAction continueFrom(String server) {
        return new MaintenanceAction(
                "continue",
                Icon.RUN,
                server,
                context -> new RestoreOperation(context, EtcdSnapshot.currentStateName(server), Optional.empty()));
    }

    @Override
    void load() {
        createdAt.ifPresent(at -> newerVolumes.load(() -> useCases.snapshots().volumesCreatedAfter(spec, at)));
    }

    @Override
    void close() {
        newerVolumes.reset();
    }

    @Override
    AsyncValue.Loader<CheckedPlan> planner() {
        return unchecked(() -> lostServers.isEmpty()
                ? useCases.snapshots().planRestore(spec, snapshot)
                : useCases.snapshots().planRestoreWithout(spec, snapshot, lostServers, Optional.empty()));
    }

    @Override
    void addFields(OperationForm form) {
        Texts texts = context.page().texts();
        form.section(newerVolumes.stateProperty(), (rows, query) -> {
            query.problem().ifPresent(_ -> rows.note("volumes", true, texts.get("health.restore.volumes-unknown")));
            query.value()
                    .orElse(List.of())
                    .forEach(volume -> rows.note(
                            "volumes",
                            true,
                            texts.get(
                                    "health.restore.newer-volume",
                                    Map.of("volume", volume.title(), "path", volume.path()))));
        });
        if (!lostServers.isEmpty()) {
            Map<String, ?> lost = Map.of("nodes", lostServers);
            form.note(
                    "lost-servers",
                    true,
                    texts.get("maintenance.restore.lost", lost) + " " + texts.get("health.restore.lost-servers", lost));
            addVolumesOn(form, lostServers, texts.get("health.volumes.lost"));
            form.checkBox("lost", lossAccepted);
        }
    }

    @Override
    boolean isInputComplete() {
        return (lostServers.isEmpty() || lossAccepted.get())
                && !newerVolumes.stateProperty().getValue().loading();
    }

    @Override
    List<Problem> findBlockers() {
        return useCases.snapshots().findRestoreBlocker(spec).stream().toList();
    }

    @Override
    Optional<String> nameToConfirm() {
        return Optional.of(spec.name());
    }

    @Override
    boolean takesOverPage() {
        return true;
    }

    @Override
    Map<String, String> textArguments() {
        PageContext page = context.page();
        return createdAt
                .map(at -> Map.of(
                        "snapshot", snapshot,
                        "made", TIME.format(at),
                        "age", RelativeTime.format(at, page.clock().instant(), page.texts())))
                .orElse(Map.of());
    }
}
