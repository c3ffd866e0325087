// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.summary.BuildSummary.Verification;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** A table of the verified items, with the time and evidence of each. */
final class VerificationCard extends VBox {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

    private static final Duration MAX_AGE_FOR_TIME = Duration.ofHours(1);

    /**
     * Creates the card.
     *
     * @param now the current time; results older than an hour are shown with their age
     */
    VerificationCard(BuildSummary summary, Texts texts, Instant now) {
        long verifiedCount = summary.verifications().stream()
                .filter(each -> each.observation().isPresent())
                .count();
        Label count = Labels.singleLine(
                texts.get(
                        "done.verification.count",
                        Map.of(
                                "proved",
                                Long.toString(verifiedCount),
                                "all",
                                Integer.toString(summary.verifications().size()))),
                "h-muted",
                "h-small");
        count.setId("done-verified");
        count.setMinWidth(USE_PREF_SIZE);
        VBox rows = new VBox(8);
        rows.setId("done-verifications");
        summary.verifications().forEach(each -> rows.getChildren().add(row(each, texts, now)));
        getChildren().add(new Card(Icon.SHIELD, texts.get("done.verification"), rows).withHeaderControls(count));
    }

    private static HBox row(Verification verification, Texts texts, Instant now) {
        boolean verified = verification.observation().isPresent();
        String title = texts.get("done.verification." + verification.item().id());
        String evidenceText = verification
                .observation()
                .map(observation -> texts.get(observation.evidence().message()))
                .orElseGet(() -> texts.get("done.not-verified"));
        Label evidence = Labels.wrapping(evidenceText, verified ? "h-mono" : "h-muted", "h-small");
        evidence.setId("done-verification-" + verification.item().id());
        VBox labels = new VBox(1, Labels.wrapping(title, "h-medium", "h-small"), evidence);
        HBox.setHgrow(labels, Priority.ALWAYS);
        String time = verification
                .observation()
                .map(observation -> observation.at().isBefore(now.minus(MAX_AGE_FOR_TIME))
                        ? RelativeTime.format(observation.at(), now, texts)
                        : TIME.format(observation.at()))
                .orElse("");
        Label timeLabel = Labels.singleLine(time, "h-muted", "h-mono", "h-small");
        timeLabel.setId("done-verification-" + verification.item().id() + "-at");
        timeLabel.setMinWidth(USE_PREF_SIZE);
        HBox row = new HBox(
                10, (verified ? Icon.OK : Icon.PENDING).create(verified ? "h-done" : "h-waiting"), labels, timeLabel);
        row.setAlignment(Pos.TOP_LEFT);
        row.setAccessibleText(title + ". " + evidenceText + " " + time);
        return row;
    }
}
