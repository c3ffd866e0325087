// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.recovery;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.PlanFileStore;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.port.RemoteHosts;
import dev.hearth.support.UserPaths;
import dev.hearth.ui.clusterimport.ClusterImportWorkflow;
import dev.hearth.ui.clusterimport.ImportMethodViewModel;
import dev.hearth.ui.hostkey.HostKeyConfirmation;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/** Imports a cluster built on another workstation from the plan in its recovery kit. Used only on the FX thread. */
public final class RecoveryKitImportViewModel implements ImportMethodViewModel {
    private final PageContext context;
    private final RecoveryKitStore recoveryKits;
    private final PlanFileStore planFiles;
    private final AsyncValue<KitContents> inspection;
    private final ClusterImportWorkflow clusterImport;
    private final StringProperty file = new SimpleStringProperty("");
    private final StringProperty passphrase = new SimpleStringProperty("");

    /**
     * @param spec empty if its plan is incomplete
     * @param problems what the plan lacks
     * @param createdAt when the kit was written
     * @param files the names of the files in it
     */
    record KitContents(
            ClusterDraft draft,
            Optional<ClusterSpec> spec,
            List<Problem> problems,
            Instant createdAt,
            SortedSet<String> files) {
        KitContents {
            problems = List.copyOf(problems);
            files = Collections.unmodifiableSortedSet(files);
        }
    }

    public RecoveryKitImportViewModel(
            PageContext context,
            RemoteHosts remoteHosts,
            RecoveryKitStore recoveryKits,
            PlanFileStore planFiles,
            ClusterStore clusterStore) {
        this.recoveryKits = recoveryKits;
        this.planFiles = planFiles;
        this.context = context;
        this.inspection = new AsyncValue<>(context.background(), context.ui());
        this.clusterImport =
                new ClusterImportWorkflow(context, new HostKeyConfirmation(remoteHosts, "host-key"), clusterStore);
        // Discard the result when the input changes, because it applies to the previous input.
        file.addListener((observable, oldValue, newValue) -> inspection.reset());
        passphrase.addListener((observable, oldValue, newValue) -> inspection.reset());
    }

    /** Decrypts the kit. Does nothing while input is missing. */
    @Override
    public void lookUp() {
        if (canInspect()) {
            String path = file.get();
            Secret secret = Secret.of(passphrase.get());
            inspection.load(() -> readKit(UserPaths.parseField(path), secret));
        }
    }

    private boolean canInspect() {
        return !file.get().isBlank()
                && !passphrase.get().isEmpty()
                && !busyProperty().getValue();
    }

    private KitContents readKit(Path path, Secret secret) throws ProblemException, InterruptedException {
        RecoveryKitStore.Contents kit = recoveryKits
                .open(path, secret)
                .orElseThrow(() -> Problem.blocking(ProblemCode.KIT_FILE_MISSING)
                        .withArg("path", path)
                        .asException());
        Secret plan = Optional.ofNullable(kit.files().get(RecoveryKitStore.PLAN_FILE))
                .orElseThrow(() -> Problem.blocking(ProblemCode.KIT_WITHOUT_PLAN)
                        .withArg("path", path)
                        .asException());
        PlanFileStore.ReadResult read = planFiles.parse(plan.revealText(), path + ": " + RecoveryKitStore.PLAN_FILE);
        ClusterDraft draft = withLocalKitPath(read.draft(), path);
        ValidationResult checked = ClusterDraftValidator.validate(draft);
        List<Problem> problems = Stream.concat(read.problems().stream(), checked.problems().stream())
                .filter(Problem::isBlocking)
                .toList();
        return new KitContents(
                draft,
                Optional.ofNullable(checked.spec()),
                problems,
                kit.createdAt(),
                new TreeSet<>(kit.files().keySet()));
    }

    /**
     * Returns the plan with a recovery kit path that is valid on this workstation. The plan names a path on the
     * workstation that created the kit. If no kit exists at that path here, the opened file becomes the cluster's kit.
     */
    private ClusterDraft withLocalKitPath(ClusterDraft plan, Path openedKit) {

        boolean keepPlannedPath = Optional.ofNullable(
                        ClusterDraftValidator.validate(plan).spec())
                .map(ClusterSpec::platform)
                .map(PlatformSpec::recovery)
                .filter(planned -> !recoveryKits.exists(Path.of(planned.file())))
                .isEmpty();
        return keepPlannedPath ? plan : plan.withText("recovery.file", openedKit.toString());
    }

    /** Saves the plan and opens it. */
    @Override
    public void open() {
        inspection
                .stateProperty()
                .getValue()
                .value()
                .filter(ignored -> !busyProperty().getValue())
                .ifPresent(contents -> clusterImport.save(contents.draft(), contents.spec()));
    }

    /** Returns to the form and keeps the input. */
    @Override
    public void back() {
        clusterImport.cancel();
        inspection.reset();
    }

    /** Stops all background work and discards the passphrase. */
    @Override
    public void cancel() {
        clusterImport.cancel();
        inspection.reset();
        passphrase.set("");
    }

    public ClusterImportWorkflow arrival() {
        return clusterImport;
    }

    PageContext context() {
        return context;
    }

    StringProperty fileProperty() {
        return file;
    }

    public StringProperty passphraseProperty() {
        return passphrase;
    }

    @Override
    public ObservableValue<AsyncValue.State<KitContents>> lookupProperty() {
        return inspection.stateProperty();
    }

    /** Whether background work is in progress. */
    @Override
    public ObservableValue<Boolean> busyProperty() {
        return inspection
                .stateProperty()
                .flatMap(state -> clusterImport.busyProperty().map(importing -> importing || state.loading()));
    }
}
