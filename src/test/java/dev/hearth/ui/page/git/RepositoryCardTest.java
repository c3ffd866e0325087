// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.text.Texts;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.wizard.PageContext;
import java.util.Locale;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class RepositoryCardTest {
    private final FakeWorkbench bench = new FakeWorkbench();
    private final DraftModel draft = new DraftModel(
            bench::check,
            Samples.draft()
                    .withPlatform(
                            ClusterDraft.Platform.empty().withGit(new ClusterDraft.Git("https", "", "", "", ""))));
    private final Scene scene = Ui.get(() -> new Scene(new RepositoryCard(
            new GitViewModel(new PageContext(
                    bench, draft, Texts.in(Locale.ENGLISH), Runnable::run, Runnable::run, () -> Samples.NOW)),
            Texts.in(Locale.ENGLISH),
            new FakeDesktop())));

    @Test
    void aPastedTokenIsNotLeftInTheAddressUntilTheFieldIsLeft() {
        Ui.run(() -> ((TextField) scene.lookup("#git-place"))
                .replaceSelection("https://oauth2:canary@git.home/ann/home.git"));
        Ui.await(
                "the address alone",
                () -> Ui.get(() -> draft.get().platform().git())
                        .equals(new ClusterDraft.Git("https", "https://git.home/ann/home.git", "", "", "oauth2")));
        assertEquals("canary", Ui.get(() -> ((TextField) scene.lookup("#git-token")).getText()));
        assertEquals("https://git.home/ann/home.git", Ui.get(() -> ((TextField) scene.lookup("#git-place")).getText()));
    }

    @Test
    void whoTypesAnAddressWithANameIsNotInterrupted() {
        String address = "https://ann@git.home/ann/home.git";
        address.chars()
                .forEach(letter -> Ui.run(
                        () -> ((TextField) scene.lookup("#git-place")).replaceSelection(Character.toString(letter))));
        assertEquals(address, Ui.get(() -> ((TextField) scene.lookup("#git-place")).getText()));
    }
}
