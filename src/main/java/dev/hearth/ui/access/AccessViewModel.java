// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.application.ProvideClusterAccess;
import dev.hearth.application.SetUpDns;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.support.UserFileWriter;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/**
 * Provides a cluster's kubeconfig, admin password and CA certificate. Used only on the FX thread; files are accessed in
 * the background.
 */
public final class AccessViewModel {
    private final PageContext context;
    private final ProvideClusterAccess accessCluster;
    private final KubeconfigStore kubeconfigs;
    private final AdminPasswordViewModel password;
    private final AdminPasswordViewModel dashboardPassword;
    private final DnsSetupViewModel dnsSetup;
    private final AsyncValue<Path> caExport;
    private final ObjectProperty<MergeState> mergeState = new SimpleObjectProperty<>(MergeState.UNKNOWN);
    private final StringProperty mergeMessage = new SimpleStringProperty("");
    private final StringProperty kubeconfigPath = new SimpleStringProperty("");
    private Optional<ClusterSpec> cluster = Optional.empty();

    /** The state of the merge into the user's kubeconfig. */
    public enum MergeState {
        /** The user's kubeconfig has not been checked yet. */
        UNKNOWN,
        /** The merge is offered. */
        OFFERED,
        /** The user requested the merge and must confirm it. */
        CONFIRMING,
        RUNNING,
        DONE,
        FAILED
    }

    public AccessViewModel(
            PageContext context,
            ProvideClusterAccess accessCluster,
            KubeconfigStore kubeconfigs,
            Supplier<SetUpDns> dns) {
        this.dnsSetup = new DnsSetupViewModel(dns, context.background(), context.ui());
        this.context = context;
        this.accessCluster = accessCluster;
        this.kubeconfigs = kubeconfigs;
        this.password = new AdminPasswordViewModel(WebLogin.ARGO_CD, accessCluster, context.background(), context.ui());
        this.dashboardPassword =
                new AdminPasswordViewModel(WebLogin.TRAEFIK, accessCluster, context.background(), context.ui());
        this.caExport = new AsyncValue<>(context.background(), context.ui());
    }

    /** Switches to a cluster and discards what was loaded, because a run may have changed it. */
    public void setCluster(Optional<ClusterSpec> spec) {
        cluster = spec;
        password.reset();
        dashboardPassword.reset();
        dnsSetup.reset();
        caExport.reset();
        kubeconfigPath.set("");
        mergeState.set(MergeState.UNKNOWN);
        mergeMessage.set("");
    }

    /** Checks whether the admin password is stored and whether the user's kubeconfig contains the cluster. */
    public void load() {
        cluster.filter(spec -> spec.platform() != null).ifPresent(spec -> {
            password.checkStored(spec.name());
            dashboardPassword.checkStored(spec.name());
        });
        checkKubeconfig();
    }

    DnsSetupViewModel dnsSetup() {
        return dnsSetup;
    }

    /** Hides a revealed password. */
    public void hide() {
        password.hide();
        dashboardPassword.hide();
    }

    /** Also retries after a failure, which may have been fixed. */
    void checkKubeconfig() {
        if (mergeState.get() == MergeState.FAILED) {
            mergeState.set(MergeState.UNKNOWN);
        }
        cluster.filter(spec -> mergeState.get() == MergeState.UNKNOWN)
                .ifPresent(spec -> context.background().execute(() -> {
                    try {
                        Path file = accessCluster.kubeconfig(spec.name());
                        boolean merged =
                                kubeconfigs.contains(kubeconfigs.defaultFile(), spec.name(), kubeconfigs.load(file));
                        publish(spec, () -> {
                            kubeconfigPath.set(file.toString());
                            mergeMessage.set(merged ? text("done.merged.already", Map.of()) : "");
                            mergeState.set(merged ? MergeState.DONE : MergeState.OFFERED);
                        });
                    } catch (ProblemException e) {
                        onMergeFailed(spec, e.problem());
                    }
                }));
    }

    /** Asks for confirmation. Nothing is written before {@link #merge()}. */
    public void requestMerge() {
        mergeState.set(MergeState.CONFIRMING);
    }

    public void cancelMerge() {
        mergeState.set(MergeState.OFFERED);
    }

    /** Adds the cluster to the user's kubeconfig and keeps a backup of the previous file beside it. */
    public void merge() {
        cluster.filter(spec -> mergeState.get() == MergeState.CONFIRMING).ifPresent(spec -> {
            mergeState.set(MergeState.RUNNING);
            context.background().execute(() -> {
                try {
                    Optional<Path> backup = kubeconfigs.merge(
                            kubeconfigs.defaultFile(),
                            spec.name(),
                            kubeconfigs.load(accessCluster.kubeconfig(spec.name())));
                    publish(spec, () -> {
                        mergeMessage.set(backup.map(
                                        path -> text("done.merged.backup", Map.of("backup", path.toString())))
                                .orElseGet(() -> text("done.merged.new", Map.of())));
                        mergeState.set(MergeState.DONE);
                    });
                } catch (ProblemException e) {
                    onMergeFailed(spec, e.problem());
                }
            });
        });
    }

    private void onMergeFailed(ClusterSpec spec, Problem problem) {
        publish(spec, () -> {
            mergeMessage.set(ProblemText.of(problem, texts()).toParagraph());
            mergeState.set(MergeState.FAILED);
        });
    }

    /** Applies a result unless another cluster has been opened in the meantime. */
    private void publish(ClusterSpec spec, Runnable update) {
        context.ui().execute(() -> {
            if (cluster.equals(Optional.of(spec))) {
                update.run();
            }
        });
    }

    /** Saves the private CA's certificate, fetching it from the cluster that generated it. */
    void saveCaCertificate(Path target) {
        cluster.ifPresent(spec -> caExport.load(() -> {
            UserFileWriter.writeText(target, accessCluster.rootCaCertificate(spec));
            return target;
        }));
    }

    /** Returns the web UIs of the cluster's plan. */
    public WebUiLinks plannedWebUis() {
        return cluster.map(ClusterSpec::platform)
                .map(platform -> WebUiLinks.planned(platform, accessCluster))
                .orElse(new WebUiLinks(List.of(), false));
    }

    /** Returns the confirmation text, which describes what will be written. */
    public String mergeQuestion() {
        return text("done.merge.question", Map.of());
    }

    private String text(String key, Map<String, String> extra) {
        Map<String, String> values = new HashMap<>(extra);
        values.put("file", kubeconfigs.defaultFile().toString());
        values.put("context", cluster.map(ClusterSpec::name).orElse(""));
        return texts().get(key, values);
    }

    Texts texts() {
        return context.texts();
    }

    AdminPasswordViewModel dashboardPassword() {
        return dashboardPassword;
    }

    AdminPasswordViewModel password() {
        return password;
    }

    /** The file that the CA certificate was saved to, or the failure. */
    ObservableValue<AsyncValue.State<Path>> caExportProperty() {
        return caExport.stateProperty();
    }

    public ObservableValue<MergeState> mergeStateProperty() {
        return mergeState;
    }

    /** The result of the merge. Empty until there is one. */
    public ObservableValue<String> mergeMessageProperty() {
        return mergeMessage;
    }

    /** The path of the cluster's own kubeconfig. */
    ObservableValue<String> kubeconfigPathProperty() {
        return kubeconfigPath;
    }
}
