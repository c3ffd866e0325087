// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.application.Adapters;
import dev.hearth.application.practice.PracticeControls;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.clusterimport.ClusterImportDialog;
import dev.hearth.ui.clusterimport.ClusterImportWorkflow;
import dev.hearth.ui.clusterimport.ImportMethodView;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.draft.Autosave;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.KeychainSync;
import dev.hearth.ui.draft.SaveStatus;
import dev.hearth.ui.page.certificates.CertificatesPage;
import dev.hearth.ui.page.certificates.CertificatesViewModel;
import dev.hearth.ui.page.cluster.ClusterPage;
import dev.hearth.ui.page.cluster.ClusterViewModel;
import dev.hearth.ui.page.cluster.MaintenanceViewModel;
import dev.hearth.ui.page.cluster.PlanFileViewModel;
import dev.hearth.ui.page.cluster.PlanNavigation;
import dev.hearth.ui.page.cluster.ReplicaSuggestionsViewModel;
import dev.hearth.ui.page.cluster.ShortTask;
import dev.hearth.ui.page.git.GitPage;
import dev.hearth.ui.page.git.GitViewModel;
import dev.hearth.ui.page.network.NetworkPage;
import dev.hearth.ui.page.network.NetworkViewModel;
import dev.hearth.ui.page.nodes.NodesPage;
import dev.hearth.ui.page.nodes.addnode.AddNodeDialog;
import dev.hearth.ui.page.nodes.addnode.AddNodeViewModel;
import dev.hearth.ui.page.nodes.clusterimport.ExistingClusterImportView;
import dev.hearth.ui.page.nodes.clusterimport.ExistingClusterImportViewModel;
import dev.hearth.ui.page.nodes.editor.NodesViewModel;
import dev.hearth.ui.page.recovery.RecoveryKitImportView;
import dev.hearth.ui.page.recovery.RecoveryKitImportViewModel;
import dev.hearth.ui.page.recovery.RecoveryPage;
import dev.hearth.ui.page.recovery.RecoveryViewModel;
import dev.hearth.ui.page.review.ReviewPage;
import dev.hearth.ui.page.review.ReviewViewModel;
import dev.hearth.ui.page.run.RunPage;
import dev.hearth.ui.page.run.RunPhase;
import dev.hearth.ui.page.run.RunViewModel;
import dev.hearth.ui.page.run.SleepInhibitor;
import dev.hearth.ui.page.summary.SummaryPage;
import dev.hearth.ui.page.summary.SummaryViewModel;
import dev.hearth.ui.page.welcome.ForgetClusterViewModel;
import dev.hearth.ui.page.welcome.WelcomePage;
import dev.hearth.ui.page.welcome.WelcomeViewModel;
import dev.hearth.ui.page.welcome.WelcomeViewModel.BuildStage;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.LazyPage;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.WindowActions;
import dev.hearth.ui.wizard.WizardView;
import dev.hearth.ui.wizard.WizardViewModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The window's session with one real or simulated homelab: its draft, its pages and autosave. */
public final class WizardSession {
    private final Adapters adapters;
    private final ViewModelFactory viewModels;
    private final DraftModel draft;
    private final WelcomeViewModel welcome;
    private final NodesViewModel nodes;
    private final CertificatesViewModel certificates;
    private final GitViewModel git;
    private final RecoveryViewModel recovery;
    private final ReviewViewModel review;
    private final RunViewModel run;
    private final PlanFileViewModel planFile;
    private @Nullable RunPage runPage;
    private final WizardViewModel wizard;
    private final WizardView view;
    private final Autosave autosave;
    private final KeychainSync keychainSync;
    private final Executor background;
    private final Executor ui;

    /** The page from which the user last went to the Welcome page. */
    private PageId pageBeforeWelcome = PageId.WELCOME;

    private Runnable addNodeCleanup = () -> {};

    public WizardSession(Adapters adapters, UiEnvironment environment, WindowActions window) {
        this.adapters = adapters;
        this.viewModels = new ViewModelFactory(adapters);
        this.background = environment.background();
        this.ui = environment.ui();
        Texts texts = environment.texts();
        draft = new DraftModel(ClusterDraftValidator::validate, ClusterDraft.empty());
        draft.setPractice(adapters.isPractice());
        PageContext context =
                new PageContext(draft, texts, environment.ui(), environment.background(), environment.clock());
        welcome = viewModels.welcome(context, environment.desktop(), window::startPractice);
        ForgetClusterViewModel forget = viewModels.forgetCluster(context);
        nodes = viewModels.nodes(context);
        certificates = viewModels.certificates(context);
        git = viewModels.git(context);
        recovery = viewModels.recovery(context);
        run = viewModels.run(draft, texts, adapters.clock(), environment.relay(), environment.background());
        // Simulated runs are too short to need a sleep inhibitor.
        if (!adapters.isPractice()) {
            SleepInhibitor.attachTo(run, environment.desktop(), environment.background());
        }
        ClusterViewModel cluster = viewModels.cluster(context, environment.scheduler(), new Random()::nextDouble);
        MaintenanceViewModel maintenance = viewModels.maintenance(context, cluster);
        planFile = viewModels.planFile(context, cluster);
        ReplicaSuggestionsViewModel replicas = viewModels.replicaSuggestions(context, cluster);
        NetworkViewModel network = viewModels.network(context);
        review = viewModels.review(context);
        SummaryViewModel summary = viewModels.summary(draft, texts, environment.background(), environment.ui());
        List<LazyPage> pages = List.of(
                LazyPage.of(
                        welcome,
                        () -> new WelcomePage(
                                welcome,
                                forget,
                                adapters.isPractice(),
                                texts,
                                environment.clock(),
                                importMethod ->
                                        createImportDialog(context, welcome, environment.desktop(), importMethod))),
                LazyPage.of(network, () -> new NetworkPage(network, texts, environment.clock())),
                LazyPage.of(nodes, () -> new NodesPage(nodes, environment.desktop())),
                LazyPage.of(certificates, () -> new CertificatesPage(certificates, texts, environment.desktop())),
                LazyPage.of(git, () -> new GitPage(git, texts, environment.desktop())),
                LazyPage.of(recovery, () -> new RecoveryPage(recovery, texts, environment.desktop())),
                LazyPage.of(
                        review, () -> new ReviewPage(review, viewModels.export(context), texts, environment.desktop())),
                LazyPage.of(
                        run,
                        () -> runPage = new RunPage(
                                run,
                                viewModels.lockTakeover(run, environment.ui(), environment.background()),
                                viewModels.changedHostKey(context),
                                viewModels.failureDiagnosis(run, draft, environment.ui(), environment.background()),
                                viewModels.diagnostics(context, environment.desktop()),
                                adapters.isPractice())),
                LazyPage.of(
                        summary,
                        () -> new SummaryPage(summary, environment.desktop(), () -> {
                            goToPage(PageId.CLUSTER);
                            maintenance.openExampleApp();
                        })),
                LazyPage.of(
                        cluster,
                        () -> new ClusterPage(
                                viewModels.dashboard(context, maintenance, replicas, planFile),
                                createShortTask(),
                                () -> createAddNodeDialog(context, maintenance, environment.desktop()),
                                environment.desktop(),
                                new PlanNavigation(this::goToPage, this::goToField, this::summaryOf))));
        wizard = new WizardViewModel(draft, pages.stream().map(LazyPage::model).toList());
        nodes.onReady(wizard::advance);
        nodes.checkAutomatically(environment.scheduler());
        certificates.onReady(wizard::advance);
        git.onReady(wizard::advance);
        nodes.onNavigateToProblem(wizard::navigateTo);
        maintenance.onStart(this::startRun, prepared -> {
            // The Run page asks before the window closes during a run, so it has to exist.
            pages.stream()
                    .filter(page -> page.model().id() == PageId.RUN)
                    .forEach(page -> page.view().get());
            draft.preparedProperty().set(Optional.of(prepared));
            run.begin(prepared);
        });
        maintenance.onSecretsEntered(this::enterSecrets);
        run.phaseProperty().subscribe(phase -> cluster.setBusy(phase.isRunning()));
        run.setOperationHandlers(
                (prepared, succeeded) -> {
                    if (succeeded && prepared.operation().appliesClusterPlan()) {
                        draft.clusterAddressesProperty()
                                .set(Optional.of(prepared.spec().addresses()));
                    }
                    maintenance.onRunEnded();
                    summary.onRunEnded(prepared, succeeded);
                },
                this::returnTo);
        review.stateProperty().map(ReviewViewModel.State::prepared).subscribe(plan -> plan.ifPresent(run::preload));
        replicas.onPlanChanged(() -> wizard.navigateTo(PageId.REVIEW));
        review.setNavigation(wizard::navigateTo, wizard::open);
        review.setPreflightBlocker(nodes.preflight()::findBlocker);
        review.setInputBlocker(recovery::findPassphraseMismatch);
        welcome.onOpen(this::open);
        planFile.onOpenFile(file -> {
            wizard.navigateTo(PageId.WELCOME);
            open(file);
        });
        SimpleObjectProperty<SaveStatus> saved = new SimpleObjectProperty<>();
        autosave = new Autosave(
                adapters.clusters(),
                draft,
                environment.ui(),
                environment.scheduler(),
                problem -> saved.set(new SaveStatus(problem)));
        welcome.setPendingSave(autosave::flush);
        forget.setHandlers(this::closeIfOpen, welcome::onEnter);
        keychainSync = new KeychainSync(
                adapters.keychain(), adapters.secrets(), draft, autosave, environment.ui(), environment.background());
        // Request a garbage collection after a run, to return its memory to the operating system. A collector without
        // background threads does that only on request.
        draft.lastRunProperty()
                .addListener((observable, oldValue, newValue) ->
                        environment.background().execute(System::gc));
        // Save on every page change, so that a name conflict is found early.
        wizard.currentProperty().addListener((observable, oldValue, newValue) -> {
            pageBeforeWelcome = oldValue;
            Runnable cleanup = takeAddNodeCleanup();
            environment.background().execute(() -> {
                autosave.flush();
                cleanup.run();
            });
            keychainSync.saveSecrets();
        });
        view = new WizardView(
                wizard,
                pages,
                draft,
                new PracticeControls(adapters.isPractice(), adapters.faults(), adapters.simulationSpeed()),
                saved,
                texts,
                window);
        PagePreloader.install(view, environment.scheduler(), environment.ui());
    }

    public WizardView view() {
        return view;
    }

    public WizardViewModel wizard() {
        return wizard;
    }

    public DraftModel draft() {
        return draft;
    }

    public NodesViewModel nodes() {
        return nodes;
    }

    public GitViewModel git() {
        return git;
    }

    public ReviewViewModel review() {
        return review;
    }

    /** Opens a new draft on the first wizard step. */
    public void openNew(ClusterDraft newDraft) {
        open(WelcomeViewModel.Opening.ofNew(newDraft));
    }

    /** Opens a plan file. Its problems are shown on the first page. */
    public void open(Path planFile) {
        welcome.openFile(planFile);
    }

    private ShortTask createShortTask() {
        return new ShortTask(
                run.phaseProperty()
                        .map(phase -> phase.isRunning()
                                ? ShortTask.State.RUNNING
                                : phase == RunPhase.READY ? ShortTask.State.SUCCEEDED : ShortTask.State.UNFINISHED),
                run.headlineProperty(),
                run.activityProperty(),
                run.sideEffectsProperty(),
                run.progressProperty(),
                run.problems(),
                run::retry,
                () -> run.stop(RunEvent.CancelMode.FINISH_STEPS),
                () -> wizard.navigateTo(PageId.RUN));
    }

    /** Enters secrets into the wizard's fields, which store them and drop them when another cluster is opened. */
    private void enterSecrets(Map<String, String> secretsByPath) {
        secretsByPath.forEach((path, text) -> {
            switch (path.substring(0, path.indexOf('.'))) {
                case "ssh" -> nodes.field(path).textProperty().set(text);
                case "git" -> git.field(path).textProperty().set(text);
                case "recovery" -> recovery.onKitImported(text);
                default -> certificates.field(path).textProperty().set(text);
            }
        });
        nodes.secrets().storeFor(draft.get());
    }

    private ModalDialog createAddNodeDialog(
            PageContext context, MaintenanceViewModel maintenance, DesktopIntegration desktop) {
        AddNodeViewModel addNode = viewModels.addNode(
                context, nodes, path -> path.startsWith("git.") ? git.field(path) : certificates.field(path));
        addNode.onStart(prepared -> {
            maintenance.cancel();
            startRun(prepared);
            addNodeCleanup = addNode::revertIfNotJoined;
        });
        maintenance.onConfirmationClosed(addNode::cancel);
        return AddNodeDialog.open(addNode, desktop, maintenance::cancel);
    }

    /**
     * Returns and clears the action that removes a node from the plan if adding it was abandoned. The action is run
     * when the Run page or the window is left. During a run, an empty action is returned and the cleanup stays pending.
     */
    private Runnable takeAddNodeCleanup() {
        Runnable cleanup = run.isRunning() ? () -> {} : addNodeCleanup;
        addNodeCleanup = run.isRunning() ? addNodeCleanup : () -> {};
        return cleanup;
    }

    private ModalDialog createImportDialog(
            PageContext context,
            WelcomeViewModel welcome,
            DesktopIntegration desktop,
            WelcomeViewModel.ImportSource importMethod) {
        if (importMethod == WelcomeViewModel.ImportSource.KIT) {
            RecoveryKitImportViewModel kitOpening = viewModels.recoveryKitImport(context);
            return connectImportDialog(
                    kitOpening.arrival(),
                    new RecoveryKitImportView(kitOpening, context.texts(), desktop),
                    context.texts(),
                    welcome,
                    imported -> recovery.onKitImported(
                            kitOpening.passphraseProperty().get()));
        }
        ExistingClusterImportViewModel adoption = viewModels.clusterImport(context);
        return connectImportDialog(
                adoption.arrival(),
                new ExistingClusterImportView(adoption, context.texts(), desktop),
                context.texts(),
                welcome,
                imported -> adoption.transferSecrets(nodes, imported));
    }

    /**
     * Creates the dialog for an import.
     *
     * @param provideSecrets stores the secrets that were entered during the import
     */
    private ModalDialog connectImportDialog(
            ClusterImportWorkflow clusterImport,
            ImportMethodView importView,
            Texts texts,
            WelcomeViewModel welcome,
            Consumer<ClusterDraft> provideSecrets) {
        clusterImport.onImported(imported -> {
            welcome.cancel();
            WelcomeViewModel.Opening opening = new WelcomeViewModel.Opening(
                    imported.draft(),
                    Optional.of(imported.draft()),
                    imported.complete() ? BuildStage.BUILT : BuildStage.PLANNED);
            afterSaving(
                    () -> {
                        planFile.setOpenedFile(Optional.empty());
                        switchTo(opening, () -> provideSecrets.accept(imported.draft()));
                        if (!imported.complete()) {
                            wizard.openFirstIncompletePage();
                        }
                    },
                    importView.viewModel()::cancel);
        });
        return ClusterImportDialog.of(clusterImport, importView, texts, welcome::cancel);
    }

    /** Returns the most recently reviewed plan, or empty if there is none yet. */
    ObservableValue<Optional<PreparedPlan>> planProperty() {
        return run.planProperty();
    }

    void startRun(PreparedPlan prepared) {
        draft.preparedProperty().set(Optional.of(prepared));
        wizard.navigateTo(PageId.RUN);
    }

    /** Navigates after an operation. After an uninstall, the cluster is closed. */
    private void returnTo(PageId page) {
        if (page == PageId.WELCOME) {
            wizard.restart(page);
        } else {
            wizard.navigateTo(page);
        }
    }

    private void goToPage(PageId page) {
        wizard.navigateTo(page);
    }

    private Optional<String> summaryOf(PageId page) {
        return wizard.isApplicable(page)
                ? Optional.of(wizard.page(page).summary().getValue())
                : Optional.empty();
    }

    private void goToField(PageId page, FieldPath field) {
        wizard.open(page);
        view.focus(field);
    }

    /**
     * Opens an existing cluster on its dashboard, with every page except Run accessible. An interrupted build opens on
     * Review, which checks what is already done. A draft opens on the first page that needs input.
     */
    private void open(WelcomeViewModel.Opening opening) {
        afterSaving(
                () -> {
                    planFile.setOpenedFile(opening.file());
                    if (isStillOpen(opening)) {
                        wizard.navigateTo(pageBeforeWelcome);
                    } else {
                        switchTo(opening, () -> {});
                    }
                },
                () -> {});
    }

    /** Returns whether the user is going back to the cluster that they just left, which keeps the entered passwords. */
    private boolean isStillOpen(WelcomeViewModel.Opening opening) {
        boolean built = opening.stage() == BuildStage.BUILT;
        return wizard.currentProperty().get() == PageId.WELCOME
                && pageBeforeWelcome != PageId.WELCOME
                && wizard.isReached(pageBeforeWelcome)
                && opening.stored().equals(Optional.of(draft.get()))
                && opening.draft().equals(draft.get())
                && built == (pageBeforeWelcome == PageId.CLUSTER);
    }

    /** Closes the open cluster if it is the one that is about to be deleted. Blocks while it is being saved. */
    private void closeIfOpen(String name) {
        if (autosave.detachIfStoredAs(name)) {
            ui.execute(() -> pageBeforeWelcome = PageId.WELCOME);
        }
    }

    /**
     * Saves the open cluster's changes in the background before another one is opened, and keeps it open if they cannot
     * be written.
     *
     * @param openOther is called unless saving has failed
     * @param finished is called last in either case
     */
    private void afterSaving(Runnable openOther, Runnable finished) {
        Consumer<Optional<Problem>> proceed = failure -> {
            // Only an unwritable store blocks opening another cluster. Any other save problem would block it
            // permanently.
            Optional<Problem> blocker = failure.filter(problem -> problem.code() == ProblemCode.STORE_UNWRITABLE);
            welcome.setBlocker(blocker);
            if (blocker.isEmpty()) {
                openOther.run();
            }
            finished.run();
        };
        if (autosave.hasUnsavedChanges()) {
            background.execute(() -> {
                Optional<Problem> failure = autosave.flush();
                ui.execute(() -> proceed.accept(failure));
            });
        } else {
            proceed.accept(Optional.empty());
        }
    }

    /**
     * Replaces the open cluster, whose changes have been saved.
     *
     * @param provideSecrets stores the secrets that were already entered for the new cluster
     */
    private void switchTo(WelcomeViewModel.Opening opening, Runnable provideSecrets) {
        nodes.reset();
        certificates.reset();
        git.reset();
        recovery.reset();
        if (opening.stage() == BuildStage.BUILT) {
            recovery.markClusterExists();
        }
        autosave.open(opening.draft(), opening.stored());
        draft.clusterAddressesProperty()
                .set(draft.spec()
                        .filter(spec -> opening.stage() == BuildStage.BUILT)
                        .map(ClusterSpec::addresses));
        keychainSync.onClusterOpened(opening.stage() == BuildStage.BUILT);
        // Store the new secrets only now, after the previous cluster's keychain secrets have been dropped.
        provideSecrets.run();
        if (opening.stage() == BuildStage.BUILT && draft.spec().isPresent()) {
            wizard.reopen(
                    wizard.pageIds().stream()
                            .filter(id -> id != PageId.RUN && id != PageId.CLUSTER)
                            .toList(),
                    PageId.CLUSTER);
        } else if (opening.stage() == BuildStage.STARTED && draft.spec().isPresent()) {
            wizard.reopen(
                    wizard.pageIds().stream()
                            .takeWhile(id -> id != PageId.REVIEW)
                            .toList(),
                    PageId.REVIEW);
        } else if (opening.stored().isPresent()) {
            wizard.resumeDraft();
        } else {
            wizard.restart(PageId.NETWORK);
        }
    }

    /** Saves pending changes immediately and returns the problem if that fails. Blocks while writing. */
    public Optional<Problem> save() {
        return autosave.flush();
    }

    boolean hasUnsavedChanges() {
        return autosave.hasUnsavedChanges();
    }

    /** Writes the draft to a plan file at another location. Blocks while writing. */
    void saveTo(Path planFile) throws ProblemException {
        adapters.planFiles().write(draft.get(), planFile);
    }

    /**
     * Returns whether the window may close immediately. During a run the user is asked first, and {@code close} is
     * called if they agree. A Practice run is cancelled without asking, because nothing of it is kept.
     */
    public boolean mayClose(Window owner, Runnable close) {
        if (adapters.isPractice() && run.isRunning()) {
            cancelRun(close);
            return false;
        }
        return runPage == null || runPage.mayClose(owner, close);
    }

    /** Called when another session is shown instead. This one keeps its state. */
    void suspend() {
        wizard.leave();
        background.execute(autosave::flush);
    }

    /** Called when this session is shown again. */
    void resume() {
        wizard.resume();
    }

    /** Cancels a running run without asking and then calls back, or calls back immediately if there is none. */
    void cancelRun(Runnable callback) {
        run.stopThen(RunEvent.CancelMode.NOW, callback);
    }

    /**
     * Saves pending changes and closes the adapters in the background. The future completes when that is done. Call on
     * the FX thread.
     */
    CompletableFuture<Void> close() {
        wizard.leave();
        keychainSync.saveSecrets();
        Runnable cleanup = takeAddNodeCleanup();
        return CompletableFuture.runAsync(
                () -> {
                    try (adapters) {
                        autosave.flush();
                        cleanup.run();
                        keychainSync.awaitPendingWrites();
                    }
                },
                background);
    }
}
