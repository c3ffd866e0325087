// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.run.Event;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.arrival.Arrival;
import dev.hearth.ui.arrival.ArrivalDialog;
import dev.hearth.ui.arrival.Face;
import dev.hearth.ui.component.Dialog;
import dev.hearth.ui.draft.Autosave;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.Keeping;
import dev.hearth.ui.draft.Saving;
import dev.hearth.ui.page.certificates.CertificatesPage;
import dev.hearth.ui.page.certificates.CertificatesViewModel;
import dev.hearth.ui.page.cluster.AftercareViewModel;
import dev.hearth.ui.page.cluster.ClusterPage;
import dev.hearth.ui.page.cluster.ClusterViewModel;
import dev.hearth.ui.page.cluster.CopiesViewModel;
import dev.hearth.ui.page.done.DonePage;
import dev.hearth.ui.page.done.DoneViewModel;
import dev.hearth.ui.page.git.GitPage;
import dev.hearth.ui.page.git.GitViewModel;
import dev.hearth.ui.page.network.NetworkPage;
import dev.hearth.ui.page.network.NetworkViewModel;
import dev.hearth.ui.page.nodes.AdoptionFace;
import dev.hearth.ui.page.nodes.AdoptionViewModel;
import dev.hearth.ui.page.nodes.GrowthDialog;
import dev.hearth.ui.page.nodes.GrowthViewModel;
import dev.hearth.ui.page.nodes.NodesPage;
import dev.hearth.ui.page.nodes.NodesViewModel;
import dev.hearth.ui.page.recovery.KitOpeningFace;
import dev.hearth.ui.page.recovery.KitOpeningViewModel;
import dev.hearth.ui.page.recovery.RecoveryPage;
import dev.hearth.ui.page.recovery.RecoveryViewModel;
import dev.hearth.ui.page.review.ExportViewModel;
import dev.hearth.ui.page.review.ReviewPage;
import dev.hearth.ui.page.review.ReviewViewModel;
import dev.hearth.ui.page.run.Causes;
import dev.hearth.ui.page.run.Reporting;
import dev.hearth.ui.page.run.RunPage;
import dev.hearth.ui.page.run.RunViewModel;
import dev.hearth.ui.page.run.TakeOver;
import dev.hearth.ui.page.run.Vigil;
import dev.hearth.ui.page.welcome.WelcomePage;
import dev.hearth.ui.page.welcome.WelcomeViewModel;
import dev.hearth.ui.page.welcome.WelcomeViewModel.Stage;
import dev.hearth.ui.trust.NewKeys;
import dev.hearth.ui.wizard.Desktop;
import dev.hearth.ui.wizard.LaterPage;
import dev.hearth.ui.wizard.Page;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.Switchboard;
import dev.hearth.ui.wizard.WizardView;
import dev.hearth.ui.wizard.WizardViewModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** One workbench in the window: a draft, its pages, and the saving of it. */
public final class Session {
    private final Workbench bench;
    private final DraftModel draft;
    private final WelcomeViewModel welcome;
    private final NodesViewModel nodes;
    private final CertificatesViewModel certificates;
    private final GitViewModel git;
    private final RecoveryViewModel recovery;
    private final ReviewViewModel review;
    private final RunViewModel run;
    private @Nullable RunPage runPage;
    private final WizardViewModel wizard;
    private final WizardView view;
    private final Autosave autosave;
    private final Keeping keeping;
    private final Executor background;
    private Runnable grown = () -> {};

    public Session(Workbench bench, Surroundings around, Switchboard window) {
        this.bench = bench;
        this.background = around.background();
        Texts texts = around.texts();
        draft = new DraftModel(bench::check, ClusterDraft.empty());
        PageContext context = new PageContext(bench, draft, texts, around.ui(), around.background(), around.clock());
        welcome = new WelcomeViewModel(context, around.desktop(), window::practise);
        nodes = new NodesViewModel(context);
        certificates = new CertificatesViewModel(context);
        git = new GitViewModel(context);
        recovery = new RecoveryViewModel(context);
        run = new RunViewModel(bench, draft, texts, bench.clock(), around.relay());
        // On a homelab that is played nobody waits for long.
        if (!bench.practice()) {
            Vigil.over(run, around.desktop(), around.background());
        }
        ClusterViewModel cluster = new ClusterViewModel(context, around.delay(), new Random()::nextDouble);
        AftercareViewModel aftercare = new AftercareViewModel(context, cluster);
        CopiesViewModel copies = new CopiesViewModel(context, cluster);
        NetworkViewModel network = new NetworkViewModel(context);
        review = new ReviewViewModel(context);
        DoneViewModel done = new DoneViewModel(bench, draft, texts, around.background(), around.ui());
        List<Page> pages = List.of(
                new WelcomePage(
                        welcome,
                        bench.practice(),
                        texts,
                        around.clock(),
                        way -> arrivals(context, welcome, around.desktop(), way)),
                new LaterPage(network, () -> new NetworkPage(network, texts, around.clock())),
                new LaterPage(nodes, () -> new NodesPage(nodes, draft, texts, around.clock(), around.desktop())),
                new LaterPage(
                        certificates,
                        () -> new CertificatesPage(certificates, texts, around.clock(), around.desktop())),
                new LaterPage(git, () -> new GitPage(git, texts, around.clock(), around.desktop())),
                new LaterPage(recovery, () -> new RecoveryPage(recovery, texts, around.desktop())),
                new LaterPage(
                        review,
                        () -> new ReviewPage(
                                review, new ExportViewModel(context), texts, around.clock(), around.desktop())),
                new LaterPage(
                        run,
                        () -> runPage = new RunPage(
                                run,
                                new TakeOver(run, bench, around.ui(), around.background()),
                                new NewKeys(context),
                                new Causes(run, draft, bench, around.ui(), around.background()),
                                new Reporting(run, around.desktop(), around.ui(), around.background()))),
                new LaterPage(done, () -> new DonePage(done, around.desktop())),
                new LaterPage(
                        cluster,
                        () -> new ClusterPage(
                                aftercare,
                                copies,
                                new NewKeys(context),
                                () -> grow(context, aftercare, around.desktop()),
                                around.desktop(),
                                this::go)));
        wizard = new WizardViewModel(draft, pages.stream().map(Page::logic).toList());
        nodes.onReady(wizard::advance);
        git.onReady(wizard::advance);
        nodes.onLead(wizard::lead);
        aftercare.onStart(this::run);
        run.onErrand(
                (prepared, well) -> {
                    aftercare.ended();
                    done.ended(prepared, well);
                },
                this::home);
        review.stateProperty().map(ReviewViewModel.State::prepared).subscribe(plan -> plan.ifPresent(run::foresee));
        copies.onPlanned(() -> wizard.lead(PageId.REVIEW));
        review.onLead(wizard::lead);
        review.onChecks(nodes.preflight()::hindrance);
        review.onDoubt(recovery::doubt);
        welcome.onBegin(this::open);
        SimpleObjectProperty<Saving> saved = new SimpleObjectProperty<>();
        autosave = new Autosave(
                bench.clusters(), draft, around.ui(), around.delay(), problem -> saved.set(new Saving(problem)));
        keeping = new Keeping(bench.keychain(), bench.secrets(), draft, autosave, around.ui(), around.background());
        // What a run took is given back to the desktop: a collector without threads of its own does it only when it is
        // asked.
        draft.ranProperty().addListener((all, was, is) -> around.background().execute(System::gc));
        // Whether the name can be had is known before anybody gets far.
        wizard.currentProperty().addListener((all, was, is) -> {
            Runnable over = growthOver();
            around.background().execute(() -> {
                autosave.flush();
                over.run();
            });
            keeping.settle();
        });
        view = new WizardView(wizard, pages, draft, bench, saved, texts, window);
        Meanwhile.over(view, around.delay(), around.ui());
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

    /** Opens a new draft on the first step. */
    public void begin(ClusterDraft some) {
        open(WelcomeViewModel.Opening.fresh(some));
    }

    /** Opens a plan file; what is wrong with it is told on the first page. */
    public void open(Path planFile) {
        welcome.openFile(planFile);
    }

    private Dialog grow(PageContext context, AftercareViewModel aftercare, Desktop desktop) {
        GrowthViewModel growth = new GrowthViewModel(
                context,
                nodes,
                path -> path.startsWith("git.")
                        ? git.field(path)
                        : path.startsWith("ssh.") ? nodes.field(path) : certificates.field(path));
        growth.onStart(prepared -> {
            aftercare.cancel();
            run(prepared);
            grown = growth::left;
        });
        aftercare.whenOver(growth::giveUp);
        return GrowthDialog.open(growth, desktop, aftercare::cancel);
    }

    /** What is left to do when the page of its run is left, or the window. */
    private Runnable growthOver() {
        Runnable over = run.atWork() ? () -> {} : grown;
        grown = run.atWork() ? grown : () -> {};
        return over;
    }

    private Dialog arrivals(PageContext context, WelcomeViewModel welcome, Desktop desktop, WelcomeViewModel.Way way) {
        if (way == WelcomeViewModel.Way.KIT) {
            KitOpeningViewModel kit = new KitOpeningViewModel(context);
            return arrival(
                    kit.arrival(),
                    new KitOpeningFace(kit, context.texts(), desktop),
                    context.texts(),
                    welcome,
                    arrived -> recovery.opened(kit.passphraseProperty().get()));
        }
        AdoptionViewModel adoption = new AdoptionViewModel(context);
        return arrival(
                adoption.arrival(),
                new AdoptionFace(adoption, context.texts(), desktop),
                context.texts(),
                welcome,
                arrived -> adoption.hand(nodes, arrived));
    }

    /** @param given hands over what was entered on the way */
    private Dialog arrival(
            Arrival arrival, Face face, Texts texts, WelcomeViewModel welcome, Consumer<ClusterDraft> given) {
        arrival.onArrived(arrived -> {
            welcome.cancel();
            WelcomeViewModel.Opening opening = new WelcomeViewModel.Opening(
                    arrived.draft(), Optional.of(arrived.draft()), arrived.stands() ? Stage.BUILT : Stage.PLANNED);
            if (open(opening, () -> given.accept(arrived.draft())) && !arrived.stands()) {
                wizard.question();
            }
            face.way().end();
        });
        return ArrivalDialog.of(arrival, face, texts, welcome::cancel);
    }

    /** The plan that was looked at last; empty before the first. */
    ObservableValue<Optional<Prepared>> plan() {
        return run.planProperty();
    }

    void run(Prepared prepared) {
        draft.preparedProperty().set(Optional.of(prepared));
        wizard.lead(PageId.RUN);
    }

    /** After an errand; a cluster that was uninstalled is left behind. */
    private void home(PageId page) {
        if (page == PageId.WELCOME) {
            wizard.restart(page);
        } else {
            wizard.lead(page);
        }
    }

    private void go(PageId page, Field field) {
        wizard.go(page);
        view.focus(field);
    }

    /**
     * A cluster that stands is opened at the page where it is seen, with every page but the run's within reach; one
     * that was begun at Review, which looks what of it is done; a draft where there is something to do.
     */
    private void open(WelcomeViewModel.Opening opening) {
        open(opening, () -> {});
    }

    /**
     * What was typed for the cluster before is saved first; while the disk has no room for it, it stays open.
     *
     * @param given hands over secrets for it that were entered before
     * @return whether it was opened
     */
    private boolean open(WelcomeViewModel.Opening opening, Runnable given) {
        // Anything else would be in the way for good.
        Optional<Problem> unsaved = autosave.flush().filter(problem -> problem.code() == ProblemCode.STORE_UNWRITABLE);
        welcome.hold(unsaved);
        if (unsaved.isPresent()) {
            return false;
        }
        nodes.forget();
        certificates.forget();
        git.forget();
        recovery.forget();
        if (opening.stage() == Stage.BUILT) {
            recovery.stands();
        }
        autosave.open(opening.draft(), opening.kept());
        keeping.opened(opening.stage() == Stage.BUILT);
        // By now all is forgotten that the keychain gave to the cluster before.
        given.run();
        if (opening.stage() == Stage.BUILT && draft.spec().isPresent()) {
            wizard.reopen(
                    wizard.pageIds().stream()
                            .filter(id -> id != PageId.RUN && id != PageId.CLUSTER)
                            .toList(),
                    PageId.CLUSTER);
        } else if (opening.stage() == Stage.BEGUN && draft.spec().isPresent()) {
            wizard.reopen(
                    wizard.pageIds().stream()
                            .takeWhile(id -> id != PageId.REVIEW)
                            .toList(),
                    PageId.REVIEW);
        } else if (opening.kept().isPresent()) {
            wizard.carryOn();
        } else {
            wizard.restart(PageId.NETWORK);
        }
        return true;
    }

    /** Saves at once what is waiting to be saved, or says why it cannot. Blocks while it is written. */
    public Optional<Problem> save() {
        return autosave.flush();
    }

    /** Whether something is waiting to be saved. */
    boolean waits() {
        return autosave.waits();
    }

    /** Writes the draft as a plan file, wherever there is room for it. Blocks while it is written. */
    void saveTo(Path planFile) throws ProblemException {
        bench.planFiles().write(draft.get(), planFile);
    }

    /**
     * Whether the window may close now; in a run the user is asked first, and {@code close} is called when that is the
     * answer. Of practice nothing is kept: its run ends without a question.
     */
    public boolean mayClose(Window owner, Runnable close) {
        if (bench.practice() && run.atWork()) {
            stop(close);
            return false;
        }
        return runPage == null || runPage.mayClose(owner, close);
    }

    /** Something else is shown in its place; it is kept as it is. */
    void rest() {
        wizard.leave();
        background.execute(autosave::flush);
    }

    /** It is shown again. */
    void resume() {
        wizard.resume();
    }

    /** Ends a run that goes on without asking, and then calls; at once when there is none. */
    void stop(Runnable then) {
        run.stopThen(Event.Cancel.NOW, then);
    }

    /**
     * Saves what is waiting to be saved, and ends the workbench: in the background, told when it is done. On the
     * window's thread.
     */
    CompletableFuture<Void> close() {
        wizard.leave();
        keeping.settle();
        Runnable over = growthOver();
        return CompletableFuture.runAsync(
                () -> {
                    autosave.flush();
                    over.run();
                    keeping.finish();
                    bench.close();
                },
                background);
    }
}
