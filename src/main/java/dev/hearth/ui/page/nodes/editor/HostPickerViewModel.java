// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.domain.network.NetworkScanTargets;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.ssh.SshHost;
import dev.hearth.domain.ssh.SshHostList;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.port.LocalSshSettings.ConfiguredHosts;
import dev.hearth.port.MacVendorLookup;
import dev.hearth.port.NetworkScanner;
import dev.hearth.ui.page.nodes.ssh.NodeDraftEdits;
import dev.hearth.ui.page.nodes.ssh.SshKeyFileCheck;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/**
 * Collects hosts that can be added as nodes from pasted lines, the user's SSH configuration and a scan of the LAN for
 * SSH servers.
 */
public final class HostPickerViewModel {
    private final PageContext context;
    private final LocalSshSettings sshSettings;
    private final LocalNetwork localNetwork;
    private final NetworkScanner networkScanner;
    private final NodesViewModel nodes;
    private final StringProperty pasted = new SimpleStringProperty("");
    private final SimpleBooleanProperty open = new SimpleBooleanProperty(false);
    private final ReadOnlyObjectWrapper<List<Candidate>> candidates = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Set<SshHost>> selected = new ReadOnlyObjectWrapper<>(Set.of());
    private final AsyncValue<ConfiguredHosts> sshConfig;
    private final AsyncValue<ScanResult> scan;
    private final AsyncValue<Map<Candidate, String>> resolution;

    /** Where a host was found. */
    public enum Source {
        PASTED,
        CONFIGURED,
        SEEN
    }

    /**
     * A host that can be added.
     *
     * @param alreadyNode whether it is already a node
     */
    public record Candidate(Source source, SshHost host, boolean alreadyNode) {}

    HostPickerViewModel(
            PageContext context,
            NodesViewModel nodes,
            LocalSshSettings sshSettings,
            LocalNetwork localNetwork,
            NetworkScanner networkScanner,
            MacVendorLookup macVendors) {
        this.sshSettings = sshSettings;
        this.localNetwork = localNetwork;
        this.networkScanner = networkScanner;
        this.context = context;
        this.nodes = nodes;
        this.sshConfig = new AsyncValue<>(context.background(), context.ui());
        this.scan = new AsyncValue<>(context.background(), context.ui());
        this.resolution = new AsyncValue<>(context.background(), context.ui());
        sshConfig.stateProperty().addListener((observable, oldValue, newValue) -> collectCandidates());
        resolution
                .stateProperty()
                .addListener((observable, oldValue, newValue) -> newValue.value()
                        .ifPresent(found -> {
                            close();
                            insertNodes(List.copyOf(found.keySet()), List.copyOf(found.values()));
                        }));
        scan.stateProperty()
                .addListener(
                        (observable, oldValue, newValue) -> newValue.value().ifPresent(this::onScanFinished));
        pasted.addListener((observable, oldValue, newValue) -> collectCandidates());
    }

    /** Opens the picker with text that was pasted elsewhere. */
    public void open(String text) {
        selected.set(Set.of());
        pasted.set(text);
        open.set(true);
        sshConfig.load(() -> sshSettings.readConfig());
    }

    public void close() {
        sshConfig.reset();
        scan.reset();
        resolution.reset();
        open.set(false);
        pasted.set("");
    }

    /** Returns whether the text is more than a host name: several hosts, or one with a user or port. */
    public static boolean isHostList(String text) {
        SshHostList lines = SshHostList.parse(text);
        return lines.invalidLines().isEmpty()
                && (lines.hosts().size() > 1
                        || lines.hosts().stream().anyMatch(host -> !(host.user() + host.port()).isEmpty()));
    }

    public ObservableValue<Boolean> openProperty() {
        return open;
    }

    public StringProperty pastedProperty() {
        return pasted;
    }

    /** Scans the LAN for SSH servers, or stops a running scan. */
    public void toggleScan() {
        if (scan.stateProperty().getValue().loading()) {
            scan.reset();
        } else {
            ClusterDraftValidator.parseClaims(context.draft().get())
                    .ifPresent(claims -> scan.load(() -> {
                        List<Ipv4> localAddresses = localNetwork.interfaces().stream()
                                .map(LocalNetwork.LocalInterface::address)
                                .toList();
                        AddressClaims withWorkstation = localAddresses.stream()
                                .filter(claims.subnet()::contains)
                                .findFirst()
                                .map(workstation ->
                                        claims.withClaim(AddressOwner.DESKTOP, AddressRange.single(workstation)))
                                .orElse(claims);
                        List<Ipv4> scanTargets = NetworkScanTargets.of(withWorkstation).stream()
                                .filter(target -> !localAddresses.contains(target))
                                .toList();
                        return new ScanResult(
                                scanTargets,
                                networkScanner.scan(scanTargets, List.of(), done -> {}),
                                !NetworkScanTargets.coversWholeSubnet(claims.subnet()));
                    }));
        }
    }

    public ObservableValue<Boolean> scanningProperty() {
        return scan.stateProperty().map(AsyncValue.State::loading);
    }

    /** Returns whether the subnet was too large to scan completely. */
    boolean isPartialScan() {
        return scan.stateProperty()
                .getValue()
                .value()
                .filter(ScanResult::partial)
                .isPresent();
    }

    /** Stores the result, so that the subnet map shows these devices too. */
    private void onScanFinished(ScanResult result) {
        context.draft()
                .occupancyProperty()
                .set(context.draft().occupancyProperty().get().afterScan(result.targets(), result.occupancy()));
        collectCandidates();
    }

    private record ScanResult(List<Ipv4> targets, NetworkScanResult occupancy, boolean partial) {}

    /**
     * The state of reading the SSH configuration, on which {@link #problem} and {@link #unsupportedConfigLines} depend.
     */
    ObservableValue<AsyncValue.State<ConfiguredHosts>> sshConfigProperty() {
        return sshConfig.stateProperty();
    }

    /** Returns the lines of the SSH configuration that only ssh itself can evaluate. */
    public List<String> unsupportedConfigLines() {
        return sshConfig
                .stateProperty()
                .getValue()
                .value()
                .map(ConfiguredHosts::unsupportedMatches)
                .orElse(List.of());
    }

    /** Returns the pasted lines that cannot be parsed as a host. */
    public List<SshHostList.InvalidLine> invalidLines() {
        return SshHostList.parse(pasted.get()).invalidLines();
    }

    /** Returns why the SSH configuration could not be read. */
    public Optional<Problem> problem() {
        return sshConfig.stateProperty().getValue().problem();
    }

    public ReadOnlyObjectProperty<List<Candidate>> candidatesProperty() {
        return candidates.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<Set<SshHost>> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    public void setSelected(SshHost host, boolean select) {
        Set<SshHost> updated = new LinkedHashSet<>(selected.get());
        if (select ? updated.add(host) : updated.remove(host)) {
            selected.set(Collections.unmodifiableSet(updated));
        }
    }

    private void collectCandidates() {
        List<Candidate> found = new ArrayList<>();
        SshHostList.parse(pasted.get()).hosts().forEach(host -> addCandidate(found, Source.PASTED, host));
        sshConfig
                .stateProperty()
                .getValue()
                .value()
                .map(ConfiguredHosts::hosts)
                .orElse(List.of())
                .forEach(host -> addCandidate(found, Source.CONFIGURED, host));
        context.draft()
                .occupancyProperty()
                .get()
                .sshDevices()
                .forEach(sighting -> addCandidate(
                        found,
                        Source.SEEN,
                        new SshHost(
                                sighting.name().split("\\.", 2)[0],
                                sighting.address().toString(),
                                "",
                                "",
                                "",
                                "",
                                false)));
        Set<SshHost> before = Set.copyOf(selected.get());
        List<SshHost> previouslyPasted = candidates.get().stream()
                .filter(candidate -> candidate.source() == Source.PASTED)
                .map(Candidate::host)
                .toList();
        // Newly pasted hosts are selected automatically. The user selects the others.
        selected.set(new LinkedHashSet<>(found.stream()
                .filter(candidate -> !candidate.alreadyNode()
                        && (before.contains(candidate.host())
                                || (candidate.source() == Source.PASTED
                                        && !previouslyPasted.contains(candidate.host()))))
                .map(Candidate::host)
                .toList()));
        candidates.set(List.copyOf(found));
    }

    /**
     * Adds a host unless it is listed already. Pasted hosts are added first, so a host that is also found elsewhere
     * stays listed as pasted.
     */
    private void addCandidate(List<Candidate> found, Source source, SshHost host) {
        if (found.stream()
                .noneMatch(candidate -> candidate.host().host().equals(host.host())
                        && candidate.host().port().equals(host.port()))) {
            found.add(new Candidate(
                    source,
                    host,
                    context.draft().get().nodes().stream()
                            .anyMatch(node -> node.host().strip().equals(host.host())
                                    || node.address().strip().equals(host.host()))));
        }
    }

    /**
     * Adds the selected hosts as nodes, filling nodes without a host first, and closes the picker. Host names are
     * resolved beforehand, which can take several seconds.
     */
    public void addSelected() {
        List<Candidate> picked = candidates.get().stream()
                .filter(candidate -> selected.get().contains(candidate.host()))
                .toList();
        resolution.load(() -> {
            Map<Candidate, String> addresses = new LinkedHashMap<>();
            for (Candidate candidate : picked) {
                addresses.put(candidate, resolveAddress(candidate.host()));
            }
            return addresses;
        });
    }

    /** Whether host names are being resolved. */
    public ObservableValue<Boolean> resolvingProperty() {
        return resolution.stateProperty().map(AsyncValue.State::loading);
    }

    /**
     * Resolves a host name. Returns an empty string for an IP address, and behind a jump host, where only the jump host
     * could resolve it.
     */
    private String resolveAddress(SshHost host) throws InterruptedException {
        return Ipv4.parse(host.host()).isPresent() || !host.jump().isEmpty()
                ? ""
                : localNetwork.resolve(host.host()).map(Ipv4::toString).orElse("");
    }

    private void insertNodes(List<Candidate> candidates, List<String> addresses) {
        List<SshHost> picked = candidates.stream().map(Candidate::host).toList();
        ClusterDraft draft = context.draft().get();
        List<Node> allNodes = new ArrayList<>(draft.nodes());
        // Derive default SSH settings from the new hosts only if no host was entered before, because those settings may
        // not apply to existing nodes.
        Ssh defaults = allNodes.stream().allMatch(node -> node.host().isBlank())
                ? mergeDefaults(draft.ssh(), picked)
                : draft.ssh();
        int first = -1;
        for (int i = 0; i < picked.size(); i++) {
            int blank = allNodes.stream()
                    .map(node -> node.host().isBlank())
                    .toList()
                    .indexOf(true);
            Node slot = blank < 0 ? new Node("", "", "", "server", "", Ssh.empty()) : allNodes.get(blank);
            SshHost effective = candidates.get(i).source() == Source.CONFIGURED
                    ? withOpenSshDefaults(picked.get(i), defaults)
                    : picked.get(i);
            Node node = new Node(
                    nodeName(effective, slot, allNodes),
                    effective.host(),
                    addresses.get(i),
                    slot.role(),
                    slot.networkInterface(),
                    overridesFor(effective, defaults, slot.ssh()),
                    slot.adopted());
            if (blank < 0) {
                allNodes.add(node);
            } else {
                allNodes.set(blank, node);
            }
            first = first < 0 ? allNodes.indexOf(node) : first;
        }
        nodes.history()
                .runAsStep(() -> context.draft()
                        .edit(current -> current.withSsh(defaults).withNodes(allNodes)));
        nodes.select(first);
    }

    /** Fills empty default settings with the values that all the hosts share. */
    private static Ssh mergeDefaults(Ssh ssh, List<SshHost> picked) {
        return new Ssh(
                commonValue(ssh.user(), picked.stream().map(SshHost::user)),
                commonValue(ssh.port(), picked.stream().map(SshHost::port)),
                ssh.login(),
                commonValue(ssh.key(), picked.stream().map(SshHost::key)),
                ssh.sudo(),
                commonValue(ssh.jump(), picked.stream().map(SshHost::jump)));
    }

    private static String commonValue(String entered, Stream<String> texts) {
        List<String> distinctValues = texts.distinct().toList();
        return entered.isBlank() && distinctValues.size() == 1 ? distinctValues.getFirst() : entered;
    }

    /**
     * Fills in OpenSSH's own defaults (port, key file, no jump host) where the SSH configuration has no value, so that
     * the host does not inherit different defaults from the other nodes.
     */
    private static SshHost withOpenSshDefaults(SshHost host, Ssh defaults) {
        boolean byKey = defaults.login().isBlank() || defaults.login().equals("key");
        return new SshHost(
                host.alias(),
                host.host(),
                host.user(),
                explicitValue(host.port(), defaults.port(), "22"),
                byKey ? explicitValue(host.key(), defaults.key(), SshKeyFileCheck.DEFAULT_KEY) : host.key(),
                host.usesProxyCommand() ? host.jump() : explicitValue(host.jump(), defaults.jump(), "none"),
                host.usesProxyCommand());
    }

    private static String explicitValue(String hostValue, String defaults, String sshDefault) {
        return hostValue.isEmpty() && !defaults.isBlank() ? sshDefault : hostValue;
    }

    private static Ssh overridesFor(SshHost host, Ssh defaults, Ssh before) {
        return new Ssh(
                overrideValue(host.user(), defaults.user(), before.user()),
                overrideValue(host.port(), defaults.port(), before.port()),
                host.key().isEmpty() || host.key().equals(defaults.key()) ? before.login() : "key",
                overrideValue(host.key(), defaults.key(), before.key()),
                before.sudo(),
                overrideValue(host.jump(), defaults.jump(), before.jump()));
    }

    private static String overrideValue(String hostValue, String defaults, String before) {
        return hostValue.isEmpty() || hostValue.equals(defaults) ? before : hostValue;
    }

    /**
     * Returns the host's SSH alias if it is a valid Kubernetes node name, otherwise the name of the empty node that the
     * host fills, or the next free name.
     */
    private static String nodeName(SshHost host, Node slot, List<Node> allNodes) {
        String alias = host.alias().toLowerCase(Locale.ROOT);
        if (alias.matches("[a-z]([a-z0-9-]{0,40}[a-z0-9])?")
                && allNodes.stream().noneMatch(node -> node.name().equals(alias))) {
            return alias;
        }
        return slot.name().isEmpty() ? NodeDraftEdits.nextFreeName(allNodes) : slot.name();
    }
}
