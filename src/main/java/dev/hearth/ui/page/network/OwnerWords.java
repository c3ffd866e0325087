// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.net.Conflict;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Owner;
import dev.hearth.domain.net.Sighting;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Age;
import dev.hearth.ui.component.MapWords;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Owners and conflicts in words. */
final class OwnerWords implements MapWords {
    private final Texts texts;
    private final LookViewModel look;
    private final InstantSource clock;

    OwnerWords(Texts texts, LookViewModel look, InstantSource clock) {
        this.texts = texts;
        this.look = look;
        this.clock = clock;
    }

    @Override
    public String name() {
        return texts.get("map.table");
    }

    @Override
    public String kind(Owner owner) {
        return texts.get("kind." + owner.kind().id());
    }

    /** As in a sentence. */
    private String called(Owner owner) {
        return texts.get("owner." + owner.kind().id(), Map.of("name", owner.name()));
    }

    @Override
    public String cell(Ipv4 address, List<Owner> owners) {
        String who = owners.isEmpty()
                ? nobodys(look.seen().getValue().at(address))
                : String.join(", ", owners.stream().map(this::called).toList());
        String cell = texts.get("map.cell", Map.of("address", address.toString(), "owners", who));
        return look.seen()
                .getValue()
                .at(address)
                .map(one -> texts.get("map.cell.seen", Map.of("cell", cell, "seen", seen(one))))
                .orElse(cell);
    }

    /** An address without an owner in the plan: whoever answers there has it. */
    String nobodys(Optional<Sighting> answer) {
        return texts.get(answer.isPresent() ? "map.other" : "map.free");
    }

    /** When somebody answered, and what is known of him. */
    String seen(Sighting one) {
        String age = texts.get("map.seen", Map.of("age", Age.of(one.at(), clock.instant(), texts)));
        return Stream.of(age, maker(one), one.name(), one.mac())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** The same in few words, the age first: it is seen whole in a narrow column. */
    String brief(Sighting one) {
        String who = Stream.of(one.name().split("\\.", 2)[0], maker(one))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
        return Age.of(one.at(), clock.instant(), texts) + ", " + (who.isEmpty() ? one.mac() : who);
    }

    private String maker(Sighting one) {
        return one.madeUp()
                ? texts.get("map.made-up")
                : look.vendorsProperty().get().getOrDefault(one.mac(), "");
    }

    String conflict(Conflict conflict) {
        return texts.get(
                "conflict." + conflict.code().id(),
                Map.of(
                        "owner",
                        called(conflict.owner()),
                        "other",
                        called(conflict.other()),
                        "addresses",
                        conflict.addresses().toString()));
    }
}
