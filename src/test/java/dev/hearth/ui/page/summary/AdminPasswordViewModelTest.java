// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.secret.Secret;
import dev.hearth.ui.page.summary.AdminPasswordViewModel.Phase;
import dev.hearth.ui.testing.FakeAdapters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdminPasswordViewModelTest {
    private final FakeAdapters adapters = new FakeAdapters();
    private final AdminPasswordViewModel password =
            new AdminPasswordViewModel(adapters.useCases().accessCluster(), Runnable::run, Runnable::run);

    private Phase phase() {
        return password.stateProperty().getValue().phase();
    }

    private Optional<Secret> revealedPassword() {
        return password.stateProperty().getValue().password();
    }

    private void open() {
        adapters.adminPassword = Optional.of(Secret.of("canary-admin"));
        password.checkStored("home");
    }

    @Test
    void revealsPasswordOnlyOnRequest() {
        open();
        assertEquals(Phase.STORED, phase());
        assertEquals(Optional.empty(), revealedPassword());
        password.reveal("home");
        assertEquals(Optional.of(Secret.of("canary-admin")), revealedPassword());
        password.hide();
        assertEquals(Optional.empty(), revealedPassword());
        password.checkStored("home");
        assertEquals(Phase.STORED, phase());
    }

    @Test
    void deletesOnlyAfterConfirmation() {
        open();
        password.delete("home");
        password.reveal("home");
        password.delete("home");
        assertEquals(Phase.REVEALED, phase());
        password.requestDelete();
        assertEquals(Phase.CONFIRMING_DELETE, phase());
        password.cancelDelete();
        password.delete("home");
        assertEquals(Optional.of(Secret.of("canary-admin")), adapters.adminPassword);
        password.requestDelete();
        password.delete("home");
        assertEquals(Phase.DELETED, phase());
        assertEquals(Optional.empty(), adapters.adminPassword);
        assertEquals(Optional.empty(), revealedPassword());
        password.hide();
        password.checkStored("home");
        assertEquals(Phase.DELETED, phase(), "it stays said");
        password.reset();
        password.checkStored("home");
        assertEquals(Phase.NONE, phase());
    }

    @Test
    void discardsPasswordLoadedAfterPageIsHidden() {
        List<Runnable> pending = new ArrayList<>();
        AdminPasswordViewModel slow =
                new AdminPasswordViewModel(adapters.useCases().accessCluster(), pending::add, Runnable::run);
        adapters.adminPassword = Optional.of(Secret.of("canary-admin"));
        slow.checkStored("home");
        pending.removeFirst().run();
        slow.reveal("home");
        slow.hide();
        pending.removeFirst().run();
        assertEquals(Optional.empty(), slow.stateProperty().getValue().password());
    }
}
