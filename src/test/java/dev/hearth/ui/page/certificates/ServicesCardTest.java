// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.text.Texts;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Ui;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class ServicesCardTest {
    private static ClusterDraft with(String scheme) {
        return Samples.draft()
                .withPlatform(ClusterDraft.Platform.empty()
                        .withServices(List.of(new ClusterDraft.Service("nas", "192.168.1.40", "443", scheme))));
    }

    @Test
    void theTickIsThatOfTheClusterThatIsOpen() {
        Ui.run(() -> {
            DraftModel draft = new DraftModel(new FakeWorkbench()::check, with("https"));
            Scene scene = new Scene(new ServicesCard(new ServicesViewModel(draft), Texts.in(Locale.ENGLISH)));
            CheckBox tick = (CheckBox) Objects.requireNonNull(scene.lookup("#services-scheme-0"));
            assertEquals(true, tick.isSelected());
            draft.open(with("http"));
            assertEquals(false, tick.isSelected());
            tick.fire();
            assertEquals("https", draft.get().platform().services().getFirst().scheme());
        });
    }
}
