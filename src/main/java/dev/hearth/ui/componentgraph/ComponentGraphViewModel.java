// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.domain.component.ComponentId;
import dev.hearth.ui.componentgraph.ComponentCard.Drift;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/** Holds the cards and the selection, which follows the page's suggestions until the user picks a card. */
public final class ComponentGraphViewModel {
    private final ObjectProperty<List<ComponentCard>> cards = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<ComponentId> selectedId = new SimpleObjectProperty<>(ComponentId.K3S);
    private final ObjectProperty<Optional<ComponentCard>> selected = new SimpleObjectProperty<>(Optional.empty());
    private final BooleanProperty allSteps = new SimpleBooleanProperty();
    private boolean picked;

    /** Replaces the cards. If the selected component is no longer among them, k3s is selected. */
    public void show(List<ComponentCard> newCards) {
        if (!newCards.equals(cards.get())) {
            cards.set(List.copyOf(newCards));
            if (find(selectedId.get()).isEmpty()) {
                picked = false;
                select(ComponentId.K3S);
            } else {
                select(selectedId.get());
            }
        }
    }

    /** Selects a component for the user and ends automatic selection. */
    public void pick(ComponentId id) {
        picked = true;
        select(id);
    }

    /** Selects a component unless the user has picked one. */
    public void follow(ComponentId id) {
        if (!picked) {
            select(id);
        }
    }

    /** Follows the card that most needs attention. Among equals that is the earliest, which is the likeliest cause. */
    public void followMostUrgent() {
        follow(Stream.<Predicate<ComponentCard>>of(
                        card -> card.state() == ComponentState.DOWN || card.state() == ComponentState.BLOCKED,
                        card -> card.state() == ComponentState.DEGRADED,
                        card -> !card.problems().isEmpty(),
                        card -> card.drift().equals(Optional.of(Drift.DRIFTED)),
                        card -> !card.warnings().isEmpty())
                .flatMap(test -> cards.get().stream().filter(test))
                .findFirst()
                .map(ComponentCard::id)
                .orElse(ComponentId.K3S));
    }

    public void resumeFollowing() {
        picked = false;
    }

    public boolean isPicked() {
        return picked;
    }

    private void select(ComponentId id) {
        selectedId.set(id);
        selected.set(find(id));
    }

    private Optional<ComponentCard> find(ComponentId id) {
        return cards.get().stream().filter(card -> card.id().equals(id)).findFirst();
    }

    /** The cards in install order. Empty for an operation without components. */
    public ObservableValue<List<ComponentCard>> cardsProperty() {
        return cards;
    }

    public ObservableValue<ComponentId> selectedIdProperty() {
        return selectedId;
    }

    public ObservableValue<Optional<ComponentCard>> selectedProperty() {
        return selected;
    }

    /** Whether the user asked for the step graph. */
    public BooleanProperty allStepsProperty() {
        return allSteps;
    }
}
