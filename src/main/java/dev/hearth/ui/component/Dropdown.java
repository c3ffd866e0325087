// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Ruler;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.control.ComboBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/**
 * One of a few, none of them typed; as wide as the longest of them, where the toolkit's own is as wide as it ever was.
 */
public final class Dropdown<T> extends ComboBox<T> {
    /** Size of the words, and what is around them, in pixels. */
    private static final double FONT = 14;

    private static final double AROUND = 50;

    /**
     * @param name what screen readers call it
     * @param help what choosing does, to whoever points at it or hears it
     * @param words how a choice is called
     */
    public Dropdown(String id, String name, String help, Function<T, String> words) {
        setId(id);
        setAccessibleText(name);
        setAccessibleHelp(help);
        Hint.on(this, help);
        setConverter(new StringConverter<>() {
            @Override
            public String toString(@Nullable T choice) {
                return choice == null ? "" : words.apply(choice);
            }

            @Override
            public T fromString(String word) {
                throw new UnsupportedOperationException("nothing is typed here");
            }
        });
    }

    @Override
    protected double computePrefWidth(double height) {
        Stream<String> choices = getItems().stream().map(getConverter()::toString);
        return AROUND
                + Ruler.widest(
                        Stream.concat(Stream.of(Objects.requireNonNullElse(getPromptText(), "")), choices)
                                .toList(),
                        Fonts.TEXT,
                        FONT);
    }
}
