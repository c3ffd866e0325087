// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.DiscoveredDevice;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.domain.network.NetworkScanTargets;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.MacVendorLookup;
import dev.hearth.port.NetworkScanner;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.UndoHistory;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/**
 * Scans the LAN on request and reports planned IP addresses that are already in use. The user can mark a device as
 * their own to accept the conflict. That decision is not verified, and is stored with the plan.
 */
public final class NetworkScanViewModel {
    private static final Map<AddressOwner, String> FIELD_BY_OWNER = Map.of(
            AddressOwner.VIP, "network.vip",
            AddressOwner.POOL, "network.pool",
            AddressOwner.TRAEFIK, "network.traefik");
    private static final List<AddressOwner> ORDER = List.of(AddressOwner.VIP, AddressOwner.TRAEFIK, AddressOwner.POOL);

    private final PageContext context;
    private final NetworkScanner networkScanner;
    private final MacVendorLookup macVendors;
    private final DraftModel model;
    private final ObservableValue<Optional<AddressClaims>> claims;
    private final UndoHistory<?> history;
    private final AsyncValue<ScanResult> scan;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.NEVER);
    private final ReadOnlyObjectWrapper<List<AddressesInUse>> addressesInUse = new ReadOnlyObjectWrapper<>(List.of());
    /** Vendor names by MAC address. The name is empty for an unregistered prefix. */
    private final ReadOnlyObjectWrapper<Map<String, String>> vendors = new ReadOnlyObjectWrapper<>(Map.of());

    /**
     * The progress of the scan.
     *
     * @param total the number of addresses being scanned, or 0 while no scan runs
     * @param lastScan when the last complete scan finished
     */
    public record State(int done, int total, Optional<Instant> lastScan) {
        static final State NEVER = new State(0, 0, Optional.empty());

        public boolean isScanning() {
            return total > 0;
        }
    }

    /**
     * Planned addresses that are in use.
     *
     * @param ownAddresses the addresses of devices that the user marked as their own
     */
    public record AddressesInUse(AddressOwner owner, List<DiscoveredDevice> devices, Set<Ipv4> ownAddresses) {
        public AddressesInUse {
            devices = List.copyOf(devices);
            ownAddresses = Set.copyOf(ownAddresses);
        }

        /** Returns whether the user marked all the devices as their own. */
        public boolean areAllOwned() {
            return devices.stream().map(DiscoveredDevice::address).allMatch(ownAddresses::contains);
        }

        /**
         * Lists the devices that the user has not marked as their own, with their IP address, MAC address and name, for
         * a problem message.
         */
        String describeForeignDevices() {
            return devices.stream()
                    .filter(sighting -> !ownAddresses.contains(sighting.address()))
                    .map(sighting -> (sighting.address() + " " + sighting.mac() + " " + sighting.name())
                            .strip()
                            .replaceAll(" +", " "))
                    .collect(Collectors.joining(", "));
        }
    }

    /** @param history the page's undo history, which also covers marking a device */
    NetworkScanViewModel(
            PageContext context,
            ObservableValue<Optional<AddressClaims>> claims,
            UndoHistory<?> history,
            NetworkScanner networkScanner,
            MacVendorLookup macVendors) {
        this.networkScanner = networkScanner;
        this.macVendors = macVendors;
        this.context = context;
        this.model = context.draft();
        this.claims = claims;
        this.history = history;
        this.scan = new AsyncValue<>(context.background(), context.ui());
        scan.stateProperty().addListener((observable, oldValue, newValue) -> {
            if (oldValue.loading() && !newValue.loading()) {
                newValue.value().ifPresentOrElse(this::onScanFinished, this::markIdle);
            }
        });
        claims.addListener((observable, oldValue, newValue) -> recompute());
        model.occupancyProperty().addListener((observable, oldValue, newValue) -> {
            recompute();
            findVendors(newValue);
        });
        model.draftProperty().addListener((observable, oldValue, newValue) -> recompute());
        model.clusterAddressesProperty().addListener((observable, oldValue, newValue) -> recompute());
        // Discard the scan results when another cluster is opened, because it may be on a different network.
        model.onOpened(() -> {
            stop();
            state.set(State.NEVER);
        });
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<AddressesInUse>> addressesInUseProperty() {
        return addressesInUse.getReadOnlyProperty();
    }

    /** Returns the planned addresses that are used by a device that the user has not marked as their own. */
    Set<Ipv4> occupiedAddresses() {
        return addressesInUse.get().stream()
                .flatMap(usage -> usage.devices().stream()
                        .map(DiscoveredDevice::address)
                        .filter(address -> !usage.ownAddresses().contains(address)))
                .collect(Collectors.toSet());
    }

    /** Returns whether a scan has finished without any response, not even from the router. It then proves nothing. */
    boolean isScanInconclusive() {
        // This computer responds to its own probes even if a firewall or macOS blocks access to the network.
        Optional<AddressRange> workstation = claims.getValue().flatMap(all -> all.of(AddressOwner.DESKTOP));
        return state.get().lastScan().isPresent()
                && model.occupancyProperty().get().devices().keySet().stream()
                        .allMatch(address ->
                                workstation.filter(own -> own.contains(address)).isPresent());
    }

    /** The devices found by the workstation or by nodes. */
    public ObservableValue<NetworkScanResult> occupancy() {
        return model.occupancyProperty();
    }

    /** The vendors of the devices found, by MAC address. Updated shortly after the devices. */
    public ReadOnlyObjectProperty<Map<String, String>> vendorsProperty() {
        return vendors.getReadOnlyProperty();
    }

    private void findVendors(NetworkScanResult occupancy) {
        Set<String> macs = occupancy.devices().values().stream()
                .map(DiscoveredDevice::mac)
                .filter(mac -> !mac.isEmpty() && !vendors.get().containsKey(mac))
                .collect(Collectors.toSet());
        if (!macs.isEmpty()) {
            context.background().execute(() -> {
                Map<String, String> found = macVendors.findVendors(macs);
                context.ui().execute(() -> {
                    Map<String, String> merged = new HashMap<>(vendors.get());
                    macs.forEach(mac -> merged.put(mac, found.getOrDefault(mac, "")));
                    vendors.set(Map.copyOf(merged));
                });
            });
        }
    }

    /** Returns whether the subnet is too large to scan completely. */
    boolean isPartialScan() {
        return claims.getValue()
                .filter(value -> !NetworkScanTargets.coversWholeSubnet(value.subnet()))
                .isPresent();
    }

    /** Whether the subnet is known, without which there is nothing to scan. */
    ObservableValue<Boolean> canScan() {
        return claims.map(Optional::isPresent);
    }

    /** Starts a scan, or stops a running one and keeps the previous results. */
    public void toggleScan() {
        if (state.get().isScanning()) {
            stop();
        } else {
            claims.getValue()
                    .map(NetworkScanTargets::of)
                    .filter(targets -> !targets.isEmpty())
                    .ifPresent(this::startScan);
        }
    }

    void stop() {
        scan.reset();
    }

    private void markIdle() {
        state.set(new State(0, 0, state.get().lastScan()));
    }

    private void startScan(List<Ipv4> targets) {
        Optional<Instant> previousScan = state.get().lastScan();
        state.set(new State(0, targets.size(), previousScan));
        List<NodeSpec> nodes = ClusterDraftValidator.parseNodes(model.get());
        scan.load(() -> {
            NetworkScanResult found =
                    networkScanner.scan(targets, nodes, done -> context.ui().execute(() -> onProgress(done)));
            return new ScanResult(targets, found);
        });
    }

    private void onProgress(int done) {
        State current = state.get();
        if (current.isScanning() && done > current.done()) {
            state.set(new State(done, current.total(), current.lastScan()));
        }
    }

    private void onScanFinished(ScanResult result) {
        state.set(new State(0, 0, Optional.of(context.clock().instant())));
        model.occupancyProperty().set(model.occupancyProperty().get().afterScan(result.targets(), result.found()));
    }

    private record ScanResult(List<Ipv4> targets, NetworkScanResult found) {}

    /**
     * Marks or unmarks a device as the user's own. A marked device blocks neither the preflight checks nor the build.
     */
    public void setOwnDevice(DiscoveredDevice sighting, boolean owned) {
        history.runAsStep(() -> model.edit(draft -> draft.withDecisions(draft.decisions()
                .toggleAccepted(List.of(PreflightDecisions.knownDeviceId(sighting.address())), owned))));
    }

    private void recompute() {
        List<AddressesInUse> found = new ArrayList<>();
        claims.getValue()
                .ifPresent(allClaims -> ORDER.forEach(
                        owner -> findAddressesInUse(allClaims, owner).ifPresent(found::add)));
        addressesInUse.set(List.copyOf(found));
        model.reportProblems(
                "scan",
                found.stream()
                        .filter(usage -> !usage.areAllOwned())
                        .map(NetworkScanViewModel::problem)
                        .toList());
    }

    /** Returns the addresses of devices that are neither part of the cluster nor marked as the user's own. */
    List<Ipv4> foreignAddresses() {
        Predicate<DiscoveredDevice> isCluster =
                claims.getValue().map(this::clusterDeviceTest).orElse(device -> false);
        return model.occupancyProperty().get().devices().values().stream()
                .filter(isCluster.negate())
                .map(DiscoveredDevice::address)
                .filter(address -> !model.get().decisions().isKnownDevice(address))
                .toList();
    }

    /**
     * Returns a test for devices that belong to the cluster, which are those with a node's MAC address. A scan through
     * a router or a VPN finds no MAC addresses. A device at an existing cluster's VIP or in its pool therefore also
     * counts as the cluster, unless its MAC address is known to differ from that of every node.
     */
    private Predicate<DiscoveredDevice> clusterDeviceTest(AddressClaims allClaims) {
        NetworkScanResult occupancy = model.occupancyProperty().get();
        Set<String> nodeMacs = allClaims.list().stream()
                .filter(claim -> claim.owner().kind() == AddressOwner.Kind.NODE)
                .map(claim -> occupancy
                        .findDevice(claim.addresses().first())
                        .map(DiscoveredDevice::mac)
                        .orElse(""))
                .collect(Collectors.toSet());
        boolean allNodeMacsKnown = !nodeMacs.contains("");
        return device -> device.mac().isEmpty()
                ? isClusterAddress(device.address())
                : nodeMacs.contains(device.mac()) || (!allNodeMacsKnown && isClusterAddress(device.address()));
    }

    private boolean isClusterAddress(Ipv4 address) {
        return model.clusterAddressesProperty()
                .get()
                .filter(plan -> address.equals(plan.vip()) || plan.pool().contains(address))
                .isPresent();
    }

    private Optional<AddressesInUse> findAddressesInUse(AddressClaims allClaims, AddressOwner owner) {
        NetworkScanResult occupancy = model.occupancyProperty().get();
        Predicate<DiscoveredDevice> isCluster = clusterDeviceTest(allClaims);
        // Skip addresses that the plan also assigns to another owner, because that overlap is reported elsewhere.
        List<DiscoveredDevice> devices = allClaims.rangesOf(owner).stream()
                .flatMap(ranges -> ranges.list().stream())
                .flatMap(range -> occupancy.devicesIn(range).stream())
                .filter(sighting -> !isCluster.test(sighting)
                        && allClaims.list().stream()
                                .noneMatch(claim -> isOtherOwner(claim.owner(), owner)
                                        && claim.addresses().contains(sighting.address())))
                .toList();
        return devices.isEmpty()
                ? Optional.empty()
                : Optional.of(new AddressesInUse(
                        owner,
                        devices,
                        devices.stream()
                                .filter(sighting -> model.get().decisions().isKnownDevice(sighting.address()))
                                .map(DiscoveredDevice::address)
                                .collect(Collectors.toSet())));
    }

    private static boolean isOtherOwner(AddressOwner claimed, AddressOwner owner) {
        return (claimed.kind() != AddressOwner.Kind.DHCP && !FIELD_BY_OWNER.containsKey(claimed))
                || (owner.equals(AddressOwner.POOL) && claimed.equals(AddressOwner.TRAEFIK));
    }

    private static Problem problem(AddressesInUse usage) {
        boolean vip = usage.owner().equals(AddressOwner.VIP);
        return Problem.blocking(vip ? ProblemCode.PREFLIGHT_VIP_TAKEN : ProblemCode.PREFLIGHT_POOL_TAKEN)
                .withArg("found", usage.describeForeignDevices())
                .withField(FieldPath.of(FIELD_BY_OWNER.getOrDefault(usage.owner(), "network.pool")));
    }
}
