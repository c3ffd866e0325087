// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.application.SetUpDns;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;

/** Creates the wildcard DNS record and checks the host names in the background, when the user asks for it. */
final class DnsSetupViewModel {
    private final Supplier<SetUpDns> dns;
    private final AsyncValue<SetUpDns.Result> result;

    /**
     * Creates the view model.
     *
     * @param dns called in the background, so that the DNS libraries do not delay the first window
     */
    DnsSetupViewModel(Supplier<SetUpDns> dns, Executor background, Executor ui) {
        this.dns = dns;
        this.result = new AsyncValue<>(background, ui);
    }

    ObservableValue<AsyncValue.State<SetUpDns.Result>> stateProperty() {
        return result.stateProperty();
    }

    void createRecord(PlatformSpec platform, Ipv4 ingress) {
        start(() -> dns.get().createRecord(platform, ingress));
    }

    void check(PlatformSpec platform, Ipv4 ingress) {
        start(() -> dns.get().check(platform, ingress));
    }

    void reset() {
        result.reset();
    }

    private void start(AsyncValue.Loader<SetUpDns.Result> work) {
        if (!result.stateProperty().getValue().loading()) {
            result.load(work);
        }
    }
}
