// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.MessageKey;
import java.util.List;
import java.util.Optional;

/**
 * Converts a {@link LocalizableMessage} to and from JSON: a string for untranslated text,
 * {@code {"key":"not-found","args":{"name":"k3s"}}} for a text from the bundles, and {@code {"separator":",
 * ","parts":[…]}} for several joined messages.
 */
final class MessageJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private MessageJson() {}

    static JsonNode write(LocalizableMessage message) {
        return switch (message) {
            case LocalizableMessage.Verbatim(String text) -> NODES.textNode(text);
            case LocalizableMessage.Keyed(MessageKey key, List<LocalizableMessage> arguments) -> {
                ObjectNode json = NODES.objectNode().put("key", key.id());
                ObjectNode args = json.putObject("args");
                for (int i = 0; i < arguments.size(); i++) {
                    args.set(key.parameters().get(i), write(arguments.get(i)));
                }
                yield json;
            }
            case LocalizableMessage.Joined(String separator, List<LocalizableMessage> parts) -> {
                ObjectNode json = NODES.objectNode().put("separator", separator);
                json.putArray("parts")
                        .addAll(parts.stream().map(MessageJson::write).toList());
                yield json;
            }
        };
    }

    /** Returns empty if the JSON is malformed, or if another version wrote it with other keys or parameters. */
    static Optional<LocalizableMessage> read(JsonNode json) {
        if (json.isTextual()) {
            return Optional.of(LocalizableMessage.verbatim(json.textValue()));
        }
        if (json.has("parts")) {
            return readAll(json.path("parts").valueStream().toList())
                    .map(parts ->
                            new LocalizableMessage.Joined(json.path("separator").asText(), parts));
        }
        return MessageKey.findById(json.path("key").asText())
                .flatMap(key -> readAll(key.parameters().stream()
                                .map(json.path("args")::path)
                                .toList())
                        .map(arguments -> new LocalizableMessage.Keyed(key, arguments)));
    }

    private static Optional<List<LocalizableMessage>> readAll(List<JsonNode> nodes) {
        List<LocalizableMessage> messages =
                nodes.stream().flatMap(node -> read(node).stream()).toList();
        return messages.size() == nodes.size() ? Optional.of(messages) : Optional.empty();
    }
}
