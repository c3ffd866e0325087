// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.VolumeInventory;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.beans.property.BooleanProperty;

/** Lists the volumes that exist only on the operation's node, and holds the user's consent to lose them. */
final class VolumeLossInput {
    final BooleanProperty accepted;
    final AsyncValue<List<LocalVolume>> volumes;
    private final OperationContext context;

    VolumeLossInput(OperationContext context) {
        this.context = context;
        accepted = context.newConsent();
        volumes = context.newQuery();
    }

    void load() {
        context.findNode()
                .ifPresent(node ->
                        volumes.load(() -> context.useCases().removeNode().localVolumes(context.spec(), node)));
    }

    /** Volumes that could not be listed need no consent here, because the run lists them again. */
    boolean isComplete() {
        AsyncValue.State<List<LocalVolume>> found = volumes.stateProperty().getValue();
        return !found.loading()
                && (accepted.get() || found.value().orElse(List.of()).isEmpty());
    }

    /** @param consequence what happens to the volumes and their apps */
    void addFields(OperationForm form, String consequence) {
        form.section(volumes.stateProperty(), (rows, query) -> {
            List<LocalVolume> found = query.value().orElse(List.of());
            if (!found.isEmpty()) {
                rows.note("volumes", true, consequence);
                rows.list("volumes", found.stream().map(this::describe).toList());
                rows.checkBox("losing", accepted);
            } else if (query.loading() || query.value().isPresent()) {
                rows.note("volumes", false, text(query.loading() ? "loading" : "none", Map.of()));
            } else if (query.problem().isPresent()) {
                rows.note("volumes", true, text("unknown", Map.of()));
            }
        });
    }

    private String describe(LocalVolume volume) {
        List<String> apps = context.cluster().knownVolumes().stream()
                .flatMap(known -> known.entries().stream())
                .filter(entry ->
                        entry.claim().equals(volume.claim()) && !entry.claim().endsWith("/" + entry.app()))
                .map(VolumeInventory.Entry::app)
                .toList();
        List<String> users = apps.isEmpty() ? volume.pods() : apps;
        return users.isEmpty()
                ? volume.title()
                : text("used", Map.of("volume", volume.title(), "users", String.join(", ", users)));
    }

    private String text(String key, Map<String, String> values) {
        Map<String, String> all = new HashMap<>(values);
        all.put("node", context.action().node());
        return context.page().texts().get("maintenance.volumes." + key, all);
    }
}
