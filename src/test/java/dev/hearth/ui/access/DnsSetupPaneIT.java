// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.SetUpDns;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.i18n.Texts;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.SimulatorFixtures;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.simulator.fault.FaultScenarios;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import java.nio.file.Path;
import java.util.Locale;
import javafx.scene.control.Button;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(HeadlessToolkit.class)
class DnsSetupPaneIT {
    @TempDir
    Path folder;

    @Test
    void createsRecordAndExplainsRebindProtection() {
        SimulatedHomelab homelab = new SimulatedHomelab(new FastForwardClock(), folder, SimulatorFixtures.RELEASES);
        homelab.secrets().put(SecretRef.dnsCredential(), Secret.of("token"));
        homelab.setFault(SimulatedFault.DNS_REBIND_PROTECTION, true);
        PlatformSpec platform = ClusterDraftValidator.parsePlatform(FaultScenarios.withDnsAndGit(homelab.draft()))
                .orElseThrow();
        DnsSetupViewModel model = new DnsSetupViewModel(
                () -> new SetUpDns(homelab.dns(), homelab.nameServers(), homelab.secrets(), homelab.clock()),
                Runnable::run,
                Runnable::run);
        Stage stage = Fx.get(() -> Screenshots.show(
                Theme.LIGHT,
                new DnsSetupPane(model, platform, Ipv4.of("192.168.5.201"), Texts.forLocale(Locale.ENGLISH)),
                400,
                420));

        Fx.run(() -> ((Button) stage.getScene().lookup("#dns-create")).fire());

        Fx.await("the cause is shown", () -> stage.getScene().lookup("#problem-dns-rebind-protection-copy") != null);
        assertTrue(Fx.get(
                () -> model.stateProperty().getValue().value().orElseThrow().created()));
        Screenshots.takeInBothThemes(stage, "dns-rebind-protection", theme -> {});
        Fx.run(stage::close);
    }
}
