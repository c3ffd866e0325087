// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.port.NetworkScanner;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;

/**
 * Queries this workstation and the nodes for how they obtained their IP addresses. This is all that can be learned
 * about a router's DHCP settings without logging in to it.
 */
public final class DhcpLeaseCheck {
    private final NetworkScanner networkScanner;
    private final DraftModel model;
    private final ObservableValue<Optional<AddressClaims>> claims;
    private final AsyncValue<ScanResult> query;

    DhcpLeaseCheck(
            PageContext context, ObservableValue<Optional<AddressClaims>> claims, NetworkScanner networkScanner) {
        this.networkScanner = networkScanner;
        this.model = context.draft();
        this.claims = claims;
        this.query = new AsyncValue<>(context.background(), context.ui());
        query.stateProperty()
                .addListener((observable, oldValue, newValue) -> newValue.value()
                        .ifPresent(found -> model.occupancyProperty()
                                .set(model.occupancyProperty().get().afterScan(found.targets(), found.found()))));
    }

    /** Starts the check, or stops a running one. */
    public void toggle() {
        if (query.stateProperty().getValue().loading()) {
            query.reset();
        } else {
            List<NodeSpec> nodes = ClusterDraftValidator.parseNodes(model.get());
            // The scanner determines the LAN from the target addresses. Include the gateway, so that the check also
            // works before any node is entered.
            List<Ipv4> targets = Stream.concat(
                            claims
                                    .getValue()
                                    .flatMap(value -> value.of(AddressOwner.GATEWAY))
                                    .map(AddressRange::first)
                                    .stream(),
                            nodes.stream().map(NodeSpec::address))
                    .distinct()
                    .toList();
            query.load(() -> new ScanResult(targets, networkScanner.scan(targets, nodes, done -> {})));
        }
    }

    void stop() {
        query.reset();
    }

    public ObservableValue<Boolean> runningProperty() {
        return query.stateProperty().map(AsyncValue.State::loading);
    }

    /**
     * Returns the hosts without lease information: they are unreachable, need user input to log in, or reported
     * nothing.
     */
    List<String> unreportedHosts() {
        NetworkScanResult occupancy = model.occupancyProperty().get();
        return Stream.concat(
                        Stream.of(NetworkScanResult.WORKSTATION),
                        ClusterDraftValidator.parseNodes(model.get()).stream().map(NodeSpec::name))
                .filter(name -> !occupancy.leaseCheckedAt().containsKey(name))
                .toList();
    }

    private record ScanResult(List<Ipv4> targets, NetworkScanResult found) {}
}
