// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.CheckedPlan;
import dev.hearth.application.DeployExampleApp;
import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.AcceptedRemovalRisks;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.cluster.EtcdSnapshotListing;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.OperationPreconditions;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.i18n.Texts;
import dev.hearth.port.SecretStore;
import dev.hearth.support.UserPaths;
import dev.hearth.ui.draft.MissingInputProblems;
import dev.hearth.ui.dryrun.DryRunTask.PlanSupplier;
import dev.hearth.ui.members.ClusterMember;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confirms and starts maintenance operations on an existing cluster. Where possible, an operation is refused before
 * anything is changed; otherwise it executes as an ordinary run. Used only on the FX thread.
 */
public final class MaintenanceViewModel {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceViewModel.class);
    private final PageContext context;
    private final MaintenanceUseCases useCases;
    private final SecretStore secretStore;
    private final ClusterViewModel cluster;
    private final ObjectProperty<Optional<Confirmation>> confirmation = new SimpleObjectProperty<>(Optional.empty());
    private final StringProperty selection = new SimpleStringProperty("");
    private final StringProperty confirmationText = new SimpleStringProperty("");
    private final StringProperty recoveryKitPath = new SimpleStringProperty("");
    private final StringProperty passphrase = new SimpleStringProperty("");
    private final BooleanProperty reducedToleranceAccepted = new SimpleBooleanProperty();
    private final BooleanProperty volumeLossAccepted = new SimpleBooleanProperty();
    private final BooleanProperty ready = new SimpleBooleanProperty();
    private final ObjectProperty<List<Problem>> blockers = new SimpleObjectProperty<>(List.of());
    private final AsyncValue<EtcdSnapshotListing> snapshots;
    private final AsyncValue<List<LocalVolume>> volumes;
    private final AsyncValue<CheckedPlan> preparation;
    private final UpgradeViewModel upgrade;
    private final SnapshotFileViewModel snapshotFile;
    private Runnable onClosed = () -> {};
    private Consumer<PreparedPlan> startHandler = prepared -> {};

    /**
     * An open confirmation dialog and the cluster that it is for. The answer applies to that cluster even if another
     * one is opened in the meantime.
     */
    record Confirmation(OperationType operation, ClusterDraft draft, ClusterSpec spec) {}

    public MaintenanceViewModel(
            PageContext context, ClusterViewModel cluster, MaintenanceUseCases useCases, SecretStore secretStore) {
        this.useCases = useCases;
        this.secretStore = secretStore;
        this.context = context;
        this.cluster = cluster;
        this.snapshots = new AsyncValue<>(context.background(), context.ui());
        this.volumes = new AsyncValue<>(context.background(), context.ui());
        this.snapshotFile = new SnapshotFileViewModel(context, useCases, secretStore, this::recompute);
        this.upgrade = new UpgradeViewModel(cluster, useCases.upgrade(), this::recompute);
        this.preparation = new AsyncValue<>(context.background(), context.ui());
        preparation.stateProperty().addListener((observable, oldValue, newValue) -> {
            if (newValue.value().orElse(null) instanceof CheckedPlan.Ready checked) {
                startRun(checked.plan());
            } else {
                recompute();
            }
        });
        Stream.of(selection, confirmationText, recoveryKitPath)
                .forEach(text -> text.addListener((observable, oldValue, newValue) -> recompute()));
        selection.addListener((observable, oldValue, newValue) -> loadVolumes());
        volumes.stateProperty().addListener((observable, oldValue, newValue) -> recompute());
        Stream.of(reducedToleranceAccepted, volumeLossAccepted)
                .forEach(flag -> flag.addListener((observable, oldValue, newValue) -> recompute()));
        confirmation.addListener((observable, oldValue, newValue) -> cluster.setDialogOpen(newValue.isPresent()));
        // Close the confirmation when its page is left or its plan changes.
        cluster.onLeft(this::cancel);
        cluster.dryRunProperty().subscribe((oldValue, newValue) -> recompute());
        context.draft().draftProperty().addListener((observable, oldValue, newValue) -> cancel());
    }

    /**
     * Sets the handler that starts a run.
     *
     * @param handler runs the prepared plan
     */
    public void onStart(Consumer<PreparedPlan> handler) {
        startHandler = handler;
    }

    /** Opens the confirmation and clears the input of the previous one. */
    public void openConfirmation(OperationType operation) {
        preparation.reset();
        if (operation != OperationType.RESTORE) {
            selection.set("");
            snapshots.reset();
        }
        confirmationText.set("");
        passphrase.set("");
        upgrade.resetForm();
        reducedToleranceAccepted.set(false);
        confirmation.set(context.draft()
                .spec()
                .map(spec -> new Confirmation(operation, context.draft().get(), spec)));
        recoveryKitPath.set(spec().flatMap(spec -> Optional.ofNullable(spec.platform()))
                .map(platform -> platform.recovery().file())
                .orElse(""));
        spec().ifPresent(spec -> snapshotFile.resetForm(operation, spec));
        recompute();
        if (operation == OperationType.SNAPSHOT && blockers.get().isEmpty()) {
            spec().ifPresent(spec -> snapshots.load(() -> useCases.snapshots().list(spec)));
        }
    }

    /** Closes the confirmation without starting anything. */
    public void cancel() {
        preparation.reset();
        snapshots.reset();
        volumes.reset();
        confirmation.set(Optional.empty());
        snapshotFile.clearPassphrase();
        Runnable callback = onClosed;
        onClosed = () -> {};
        callback.run();
    }

    /**
     * Registers a one-time callback.
     *
     * @param callback called when the current confirmation closes, whatever the outcome
     */
    public void onConfirmationClosed(Runnable callback) {
        onClosed = callback;
    }

    /** Starts the operation. Does nothing while input is missing. */
    void confirm() {
        confirmation.get().filter(request -> ready.get()).ifPresent(request -> {
            AsyncValue.Loader<CheckedPlan> loader = loaderFor(request);
            preparation.load(() -> {
                // If the stored plan was changed externally, reloading it cancels this confirmation.
                var _ = context.draft().syncWithStore();
                return loader.load();
            });
        });
    }

    /** Opens a confirmation and answers it in one call. */
    public void openAndConfirm(
            OperationType operation, String name, String typedName, boolean acceptsReducedTolerance) {
        openConfirmation(operation);
        selection.set(name);
        // Skip the volume query: this method displays no volume list, and the removal checks for volumes itself.
        volumes.reset();
        confirmationText.set(typedName);
        reducedToleranceAccepted.set(acceptsReducedTolerance);
        confirm();
    }

    private AsyncValue.Loader<CheckedPlan> loaderFor(Confirmation request) {
        ClusterSpec spec = request.spec();
        String name = selection.get();
        AcceptedRemovalRisks acceptedRisks =
                new AcceptedRemovalRisks(reducedToleranceAccepted.get(), volumeLossAccepted.get());
        return switch (request.operation()) {
            case REPAIR -> () -> useCases.repair().planAndCheck(spec);
            case SEALING_KEY -> () -> useCases.rotateSealingKey().planAndCheck(spec);
            case UPGRADE -> upgrade.planLoader(spec);
            case RESTORE_FILE -> snapshotFile.restoreLoader(spec);
            case REMOVAL ->
                loaderOf(() -> useCases.removeNode().plan(spec, findNode(spec, name), acceptedRisks, Optional.empty()));
            case UNINSTALL -> loaderOf(() -> useCases.uninstall().plan(spec));
            case FAILOVER_TEST -> loaderOf(() -> useCases.testFailover().plan(spec));
            case KIT_CHECK -> loaderOf(recoveryKitCheckFactory(spec, recoveryKitPath.get(), passphrase.get()));
            case EXAMPLE_APP -> loaderOf(() -> useCases.exampleApp().plan(spec));
            case EXAMPLE_APP_REMOVAL -> loaderOf(() -> useCases.exampleApp().planRemoval(spec));
            case SNAPSHOT -> loaderOf(() -> useCases.snapshots().planSnapshot(spec));
            case RESTORE -> loaderOf(() -> useCases.snapshots().planRestore(spec, name));
            case DOWNLOAD -> loaderOf(snapshotFile.downloadFactory(spec));
            case BUILD, ADD_NODE -> loaderOf(() -> useCases.build().plan(spec).withOperation(request.operation()));
        };
    }

    /** Returns the loader for an operation that needs no checks beyond those of its plan. */
    private static AsyncValue.Loader<CheckedPlan> loaderOf(PlanSupplier factory) {
        return () -> new CheckedPlan.Ready(factory.prepare());
    }

    /**
     * Returns the plan factory for a recovery kit check. The entered passphrase is stored as a separate secret. It may
     * be wrong or valid only for an old copy of the kit, so it must not replace the passphrase that encrypts the next
     * recovery kit.
     */
    private PlanSupplier recoveryKitCheckFactory(ClusterSpec spec, String file, String enteredPassphrase) {
        if (enteredPassphrase.isEmpty()) {
            return () ->
                    useCases.checkRecoveryKit().plan(spec, UserPaths.parseField(file), SecretRef.recoveryPassphrase());
        }
        secretStore.put(SecretRef.checkPassphrase(), Secret.of(enteredPassphrase));
        return () -> useCases.checkRecoveryKit().plan(spec, UserPaths.parseField(file), SecretRef.checkPassphrase());
    }

    /**
     * Loads the selected node's local volumes, and clears the user's acceptance of volume loss, which applies to one
     * node only.
     */
    private void loadVolumes() {
        volumeLossAccepted.set(false);
        volumes.reset();
        confirmation
                .get()
                .filter(request -> request.operation() == OperationType.REMOVAL
                        && !selection.get().isEmpty()
                        && useCases.removeNode()
                                .findBlocker(request.spec(), selection.get())
                                .isEmpty())
                .ifPresent(request -> {
                    NodeSpec departingNode = findNode(request.spec(), selection.get());
                    volumes.load(() -> useCases.removeNode().localVolumes(request.spec(), departingNode));
                });
    }

    private static NodeSpec findNode(ClusterSpec spec, String name) {
        return spec.nodes().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void startRun(PreparedPlan prepared) {
        cancel();
        startHandler.accept(prepared);
    }

    /**
     * Reloads the stored plan after a run. A node removal changes the stored plan, even if the run fails afterwards.
     */
    public void onRunEnded() {
        cluster.invalidatePlan();
        snapshotFile.loadLastDownload();
        context.background().execute(() -> {
            try {
                var _ = context.draft().syncWithStore();
            } catch (ProblemException e) {
                LOG.info("Cannot reload the stored draft: {}", e.getMessage());
            }
        });
    }

    private void recompute() {
        List<Problem> violations = confirmation.get().map(this::findBlockers).orElse(List.of());
        AsyncValue.State<CheckedPlan> prepared = preparation.stateProperty().getValue();
        // A preparation failure is displayed but does not block a retry, because its cause may have been fixed.
        blockers.set(Stream.of(
                        prepared.problem().stream().toList(),
                        prepared.value().map(CheckedPlan::problems).orElse(List.of()),
                        violations)
                .flatMap(List::stream)
                .toList());
        ready.set(!prepared.loading()
                && violations.isEmpty()
                && confirmation.get().filter(this::isInputComplete).isPresent());
    }

    private List<Problem> findBlockers(Confirmation request) {
        ClusterSpec spec = request.spec();
        List<Problem> found = new ArrayList<>();
        // A missing secret blocks the operation, because it prevents access to the nodes; the page shows where to enter
        // it. A wrong secret does not block, because the correct one may be permanently lost.
        cluster.statusProperty()
                .getValue()
                .ifPresent(status -> status.secretProblems().forEach((step, problem) -> {
                    if (step.node() != null && found.isEmpty() && MissingInputProblems.isMissingSecret(problem)) {
                        found.add(problem);
                    }
                }));
        switch (request.operation()) {
            case FAILOVER_TEST -> useCases.testFailover().findBlocker(spec).ifPresent(found::add);
            case SEALING_KEY -> useCases.rotateSealingKey().findRunBlocker(spec).ifPresent(found::add);
            case EXAMPLE_APP, EXAMPLE_APP_REMOVAL ->
                useCases.exampleApp().findBlocker(spec).ifPresent(found::add);
            case UNINSTALL -> useCases.uninstall().findBlocker(spec).ifPresent(found::add);
            case RESTORE -> useCases.snapshots().findRestoreBlocker(spec).ifPresent(found::add);
            case RESTORE_FILE ->
                useCases.restoreSnapshotFile().findBlocker(spec).ifPresent(found::add);
            case UPGRADE -> useCases.upgrade().findBlocker(spec).ifPresent(found::add);
            case REMOVAL -> {
                if (!selection.get().isEmpty()) {
                    useCases.removeNode()
                            .findBlocker(spec, selection.get())
                            .ifPresentOrElse(
                                    found::add,
                                    () -> found.addAll(useCases.removeNode()
                                            .validateRemainingPlan(request.draft(), selection.get())));
                }
            }
            default -> {}
        }
        return found;
    }

    private boolean isInputComplete(Confirmation request) {
        ClusterSpec spec = request.spec();
        return switch (request.operation()) {
            case REPAIR -> cluster.dryRunProperty().getValue().count() > 0;
            case KIT_CHECK -> !recoveryKitPath.get().isBlank();
            case REMOVAL ->
                !selection.get().isEmpty()
                        && OperationPreconditions.checkConfirmation(confirmationText.get(), selection.get())
                                .isEmpty()
                        && (reducedToleranceAccepted.get() || !reducesFaultTolerance())
                        && (volumeLossAccepted.get() || losesNoVolumes());
            case UNINSTALL ->
                OperationPreconditions.checkConfirmation(confirmationText.get(), spec.name())
                        .isEmpty();
            case RESTORE ->
                selectedSnapshot().isPresent()
                        && OperationPreconditions.checkConfirmation(confirmationText.get(), spec.name())
                                .isEmpty();
            case DOWNLOAD -> snapshotFile.isComplete();
            case RESTORE_FILE ->
                snapshotFile.isComplete()
                        && OperationPreconditions.checkConfirmation(confirmationText.get(), spec.name())
                                .isEmpty();
            case UPGRADE -> upgrade.isComplete();
            case FAILOVER_TEST, SEALING_KEY, EXAMPLE_APP, EXAMPLE_APP_REMOVAL, BUILD, ADD_NODE, SNAPSHOT -> true;
        };
    }

    /** Returns the quorum with and without the selected node, or empty if that node is not a server. */
    Optional<QuorumChange> quorumChange() {
        return spec().flatMap(spec -> spec.servers().size() < 2
                ? Optional.empty()
                : spec.servers().stream()
                        .filter(server -> server.name().equals(selection.get()))
                        .findFirst()
                        .map(server -> new QuorumChange(
                                spec.quorum(), spec.withoutNode(server).quorum())));
    }

    /**
     * Returns whether removing the selected server reduces the fault tolerance. Removing a server that is already
     * unhealthy does not.
     */
    boolean reducesFaultTolerance() {
        return quorumChange()
                        .filter(quorum -> quorum.after().faultTolerance()
                                < quorum.before().faultTolerance())
                        .isPresent()
                && !isSelectedServerUnhealthy();
    }

    /**
     * Returns whether the removal loses no volumes, as far as is known. If the cluster could not be queried, the
     * removal checks again and is refused if it finds any.
     */
    private boolean losesNoVolumes() {
        AsyncValue.State<List<LocalVolume>> found = volumes.stateProperty().getValue();
        return !found.loading() && found.value().orElse(List.of()).isEmpty();
    }

    private boolean isSelectedServerUnhealthy() {
        return unhealthyServers().anyMatch(member -> member.name().equals(selection.get()));
    }

    private Stream<ClusterMember> unhealthyServers() {
        return cluster.liveProperty().getValue().stream()
                .flatMap(live -> live.members().stream())
                .filter(member -> member.role() == NodeRole.SERVER && !member.isHealthy());
    }

    /**
     * Returns how many more servers can fail, counting unhealthy servers as failed.
     *
     * @param removedNode name of a removed server that is not counted, or an empty string
     */
    long remainingTolerance(Quorum quorum, String removedNode) {
        return Math.max(
                0,
                quorum.faultTolerance()
                        - unhealthyServers()
                                .filter(member -> !member.name().equals(removedNode))
                                .count());
    }

    /** Returns whether the API server reports the selected node as not Ready. */
    boolean isSelectedNodeOffline() {
        return cluster.liveProperty().getValue().stream()
                .flatMap(live -> live.members().stream())
                .anyMatch(member -> member.name().equals(selection.get())
                        && member.isReported()
                        && !member.ready().equals("True"));
    }

    /**
     * The effect of a removal on the quorum.
     *
     * @param after the quorum without the node
     */
    record QuorumChange(Quorum before, Quorum after) {}

    private Optional<ClusterSpec> spec() {
        return confirmation.get().map(Confirmation::spec);
    }

    /** The state of the snapshot query. */
    public ObservableValue<AsyncValue.State<EtcdSnapshotListing>> snapshotsProperty() {
        return snapshots.stateProperty();
    }

    /** Returns the snapshot to restore. */
    Optional<EtcdSnapshot> selectedSnapshot() {
        return snapshots.stateProperty().getValue().value().stream()
                .flatMap(found -> found.all().stream())
                .filter(each -> each.name().equals(selection.get()))
                .findFirst();
    }

    /** The available upgrade, if any. */
    ObservableValue<Optional<UpgradeOffer>> upgradeProperty() {
        return cluster.statusProperty().map(status -> status.flatMap(UpgradeOffer::of));
    }

    UpgradeViewModel upgrade() {
        return upgrade;
    }

    /** The state of the planning and checking that follows the confirmation. */
    ObservableValue<AsyncValue.State<CheckedPlan>> preparationProperty() {
        return preparation.stateProperty();
    }

    DeployExampleApp exampleApp() {
        return useCases.exampleApp();
    }

    SnapshotFileViewModel snapshotFile() {
        return snapshotFile;
    }

    ClusterViewModel cluster() {
        return cluster;
    }

    Texts texts() {
        return context.texts();
    }

    /** The open confirmation, if any. */
    ObservableValue<Optional<Confirmation>> confirmationProperty() {
        return confirmation;
    }

    /** The name of the node to remove or of the snapshot to restore. Empty while nothing is selected. */
    StringProperty selectionProperty() {
        return selection;
    }

    /** The name that the user typed as confirmation, to prevent accidents. */
    StringProperty confirmationTextProperty() {
        return confirmationText;
    }

    StringProperty recoveryKitPathProperty() {
        return recoveryKitPath;
    }

    /** The recovery kit's passphrase. If empty, the known passphrase is used. */
    StringProperty passphraseProperty() {
        return passphrase;
    }

    /** Whether the user accepts a reduced fault tolerance. */
    BooleanProperty reducedToleranceAcceptedProperty() {
        return reducedToleranceAccepted;
    }

    /** The state of the query for the volumes that are lost with the selected node. */
    ObservableValue<AsyncValue.State<List<LocalVolume>>> volumesProperty() {
        return volumes.stateProperty();
    }

    /** Whether the user accepts the loss of those volumes. */
    BooleanProperty volumeLossAcceptedProperty() {
        return volumeLossAccepted;
    }

    /** Whether the operation can be started. */
    ObservableValue<Boolean> readyProperty() {
        return ready;
    }

    /** The problems that prevent the operation. */
    ObservableValue<List<Problem>> blockersProperty() {
        return blockers;
    }
}
