// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.net.Claims;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Occupancy;
import dev.hearth.domain.net.Owner;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.wizard.Inquiry;
import dev.hearth.ui.wizard.PageContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;

/**
 * Asks this computer and the nodes how they came by their addresses: all that can be known of a router's DHCP without a
 * login there.
 */
public final class RouterCheck {
    private final PageContext context;
    private final DraftModel model;
    private final ObservableValue<Optional<Claims>> claims;
    private final Inquiry<Looked> asked;

    RouterCheck(PageContext context, ObservableValue<Optional<Claims>> claims) {
        this.context = context;
        this.model = context.draft();
        this.claims = claims;
        this.asked = new Inquiry<>(context.background(), context.ui());
        asked.stateProperty()
                .addListener((all, was, is) -> is.answer()
                        .ifPresent(found -> model.seenProperty()
                                .set(model.seenProperty().get().looked(found.targets(), found.found()))));
    }

    /** Asks, or stops asking. */
    public void askOrStop() {
        if (asked.stateProperty().getValue().asking()) {
            asked.forget();
        } else {
            List<NodeSpec> nodes = ClusterDrafts.nodes(model.get());
            // Whoever is knocked at tells which LAN is meant, also while there are no nodes.
            List<Ipv4> targets = Stream.concat(
                            claims.getValue().flatMap(some -> some.of(Owner.GATEWAY)).map(AddressRange::first).stream(),
                            nodes.stream().map(NodeSpec::address))
                    .distinct()
                    .toList();
            asked.ask(() -> new Looked(targets, context.bench().sweep().look(targets, nodes, done -> {})));
        }
    }

    void stop() {
        asked.forget();
    }

    public ObservableValue<Boolean> asking() {
        return asked.stateProperty().map(Inquiry.State::asking);
    }

    /** Of whom nothing is known: they do not answer, do not let in without a word to the user, or do not tell. */
    List<String> silent() {
        Occupancy seen = model.seenProperty().get();
        return Stream.concat(
                        Stream.of(Occupancy.DESKTOP),
                        ClusterDrafts.nodes(model.get()).stream().map(NodeSpec::name))
                .filter(name -> !seen.told().containsKey(name))
                .toList();
    }

    private record Looked(List<Ipv4> targets, Occupancy found) {}
}
