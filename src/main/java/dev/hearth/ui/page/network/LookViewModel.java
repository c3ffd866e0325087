// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.Decisions;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Claims;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Occupancy;
import dev.hearth.domain.net.Owner;
import dev.hearth.domain.net.Sighting;
import dev.hearth.domain.net.SweepTargets;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.History;
import dev.hearth.ui.wizard.Inquiry;
import dev.hearth.ui.wizard.PageContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/**
 * Looks who is on the LAN, as often as the user wants, and tells which planned addresses somebody has already. Who says
 * that such a machine is theirs is believed, and that is kept with the plan.
 */
public final class LookViewModel {
    private static final Map<Owner, String> PLANNED =
            Map.of(Owner.VIP, "network.vip", Owner.POOL, "network.pool", Owner.TRAEFIK, "network.traefik");
    private static final List<Owner> ORDER = List.of(Owner.VIP, Owner.TRAEFIK, Owner.POOL);

    private final PageContext context;
    private final DraftModel model;
    private final ObservableValue<Optional<Claims>> claims;
    private final History<?> history;
    private final Inquiry<Looked> look;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.NEVER);
    private final ReadOnlyObjectWrapper<List<Busy>> busy = new ReadOnlyObjectWrapper<>(List.of());
    /** By MAC; empty for one that nobody is registered for. */
    private final ReadOnlyObjectWrapper<Map<String, String>> vendors = new ReadOnlyObjectWrapper<>(Map.of());

    /**
     * How far it is.
     *
     * @param of how many addresses are looked for now; 0 while nobody looks
     * @param last when somebody last looked to the end
     */
    public record State(int done, int of, Optional<Instant> last) {
        static final State NEVER = new State(0, 0, Optional.empty());

        public boolean looking() {
            return of > 0;
        }
    }

    /**
     * Planned addresses that somebody has.
     *
     * @param own those of which the user said that they are theirs
     */
    public record Busy(Owner owner, List<Sighting> by, Set<Ipv4> own) {
        public Busy {
            by = List.copyOf(by);
            own = Set.copyOf(own);
        }

        /** Whether all of them are the user's. */
        public boolean mine() {
            return by.stream().map(Sighting::address).allMatch(own::contains);
        }

        /** As a fact: addresses of others with what is known of who has them. */
        String found() {
            return by.stream()
                    .filter(one -> !own.contains(one.address()))
                    .map(one -> (one.address() + " " + one.mac() + " " + one.name())
                            .strip()
                            .replaceAll(" +", " "))
                    .collect(Collectors.joining(", "));
        }
    }

    /** @param history of the page, which takes back whose a machine is like everything else */
    LookViewModel(PageContext context, ObservableValue<Optional<Claims>> claims, History<?> history) {
        this.context = context;
        this.model = context.draft();
        this.claims = claims;
        this.history = history;
        this.look = new Inquiry<>(context.background(), context.ui());
        look.stateProperty().addListener((all, was, is) -> {
            if (was.asking() && !is.asking()) {
                is.answer().ifPresentOrElse(this::ended, this::idle);
            }
        });
        claims.addListener((all, was, is) -> judge());
        model.seenProperty().addListener((all, was, is) -> {
            judge();
            findVendors(is);
        });
        model.draftProperty().addListener((all, was, is) -> judge());
        // Another cluster may be on another network, where nobody looked.
        model.onOpened(() -> {
            stop();
            state.set(State.NEVER);
        });
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<Busy>> busyProperty() {
        return busy.getReadOnlyProperty();
    }

    /** Who was seen, by the desktop or by nodes. */
    public ObservableValue<Occupancy> seen() {
        return model.seenProperty();
    }

    /** Who made the machines that were seen, by MAC; changes some moments after these. */
    public ReadOnlyObjectProperty<Map<String, String>> vendorsProperty() {
        return vendors.getReadOnlyProperty();
    }

    private void findVendors(Occupancy seen) {
        Set<String> macs = seen.sightings().values().stream()
                .map(Sighting::mac)
                .filter(mac -> !mac.isEmpty() && !vendors.get().containsKey(mac))
                .collect(Collectors.toSet());
        if (!macs.isEmpty()) {
            context.background().execute(() -> {
                Map<String, String> found = context.bench().vendors().of(macs);
                context.ui().execute(() -> {
                    Map<String, String> all = new HashMap<>(vendors.get());
                    macs.forEach(mac -> all.put(mac, found.getOrDefault(mac, "")));
                    vendors.set(Map.copyOf(all));
                });
            });
        }
    }

    /** Whether the subnet is too large to ask all of it. */
    boolean partly() {
        return claims.getValue()
                .filter(some -> !SweepTargets.all(some.subnet()))
                .isPresent();
    }

    /** Looks, or stops looking; what was seen before stays then. */
    public void lookOrStop() {
        if (state.get().looking()) {
            stop();
        } else {
            claims.getValue()
                    .map(SweepTargets::of)
                    .filter(targets -> !targets.isEmpty())
                    .ifPresent(this::look);
        }
    }

    void stop() {
        look.forget();
    }

    private void idle() {
        state.set(new State(0, 0, state.get().last()));
    }

    private void look(List<Ipv4> targets) {
        Optional<Instant> before = state.get().last();
        state.set(new State(0, targets.size(), before));
        List<NodeSpec> nodes = ClusterDrafts.nodes(model.get());
        look.ask(() -> {
            Occupancy found = context.bench()
                    .sweep()
                    .look(targets, nodes, done -> context.ui().execute(() -> went(done)));
            return new Looked(targets, found);
        });
    }

    private void went(int done) {
        State now = state.get();
        if (now.looking() && done > now.done()) {
            state.set(new State(done, now.of(), now.last()));
        }
    }

    private void ended(Looked looked) {
        state.set(new State(0, 0, Optional.of(context.clock().instant())));
        model.seenProperty().set(model.seenProperty().get().looked(looked.targets(), looked.found()));
    }

    private record Looked(List<Ipv4> targets, Occupancy found) {}

    /**
     * The user says that this machine is theirs, so that neither the checks nor the build stop for it; or takes that
     * back.
     */
    public void mine(Sighting one, boolean wanted) {
        history.step(() -> model.edit(draft ->
                draft.withDecisions(draft.decisions().accept(List.of(Decisions.own(one.address())), wanted))));
    }

    private void judge() {
        List<Busy> found = new ArrayList<>();
        claims.getValue()
                .ifPresent(all -> ORDER.forEach(owner -> busy(all, owner).ifPresent(found::add)));
        busy.set(List.copyOf(found));
        model.tell(
                "look",
                found.stream()
                        .filter(some -> !some.mine())
                        .map(LookViewModel::problem)
                        .toList());
    }

    /** Addresses of machines that are neither nodes nor called the user's. */
    List<Ipv4> strangers() {
        Set<String> ours = claims.getValue().map(this::ours).orElse(Set.of());
        return model.seenProperty().get().sightings().values().stream()
                .filter(one ->
                        !ours.contains(one.mac()) && !model.get().decisions().owns(one.address()))
                .map(Sighting::address)
                .toList();
    }

    /** The nodes' own MACs. */
    private Set<String> ours(Claims all) {
        return all.list().stream()
                .filter(claim -> claim.owner().kind() == Owner.Kind.NODE)
                .flatMap(
                        claim -> model.seenProperty().get().at(claim.addresses().first()).stream())
                .map(Sighting::mac)
                .filter(mac -> !mac.isEmpty())
                .collect(Collectors.toSet());
    }

    private Optional<Busy> busy(Claims all, Owner owner) {
        Occupancy seen = model.seenProperty().get();
        Set<String> ours = ours(all);
        // A machine of another name on the map is an overlap, which is said already; one with a node's own MAC is our
        // cluster.
        List<Sighting> by = all.of(owner).map(seen::in).orElse(List.of()).stream()
                .filter(one -> !ours.contains(one.mac())
                        && all.list().stream()
                                .noneMatch(claim -> other(claim.owner(), owner)
                                        && claim.addresses().contains(one.address())))
                .toList();
        return by.isEmpty()
                ? Optional.empty()
                : Optional.of(new Busy(
                        owner,
                        by,
                        by.stream()
                                .filter(one -> model.get().decisions().owns(one.address()))
                                .map(Sighting::address)
                                .collect(Collectors.toSet())));
    }

    private static boolean other(Owner claimed, Owner owner) {
        return (claimed.kind() != Owner.Kind.DHCP && !PLANNED.containsKey(claimed))
                || (owner.equals(Owner.POOL) && claimed.equals(Owner.TRAEFIK));
    }

    private static Problem problem(Busy some) {
        boolean vip = some.owner().equals(Owner.VIP);
        return Problem.warning(
                        vip ? ProblemCode.PREFLIGHT_VIP_TAKEN : ProblemCode.PREFLIGHT_POOL_TAKEN,
                        Map.of("found", some.found()))
                .at(Field.of(PLANNED.getOrDefault(some.owner(), "network.pool")));
    }
}
