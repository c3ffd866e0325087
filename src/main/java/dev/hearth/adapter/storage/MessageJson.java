// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.message.Message;
import dev.hearth.domain.message.MessageKey;
import java.util.List;
import java.util.Optional;

/**
 * The JSON form of a message: a string if it is verbatim, {@code {"key":"not-found","args":{"name":"k3s"}}} if it has a
 * key, and {@code {"separator":", ","parts":[…]}} if it is joined.
 */
final class MessageJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private MessageJson() {}

    static JsonNode write(Message message) {
        return switch (message) {
            case Message.Verbatim(String text) -> NODES.textNode(text);
            case Message.Keyed(MessageKey key, List<Message> arguments) -> {
                ObjectNode json = NODES.objectNode().put("key", key.id());
                ObjectNode args = json.putObject("args");
                for (int i = 0; i < arguments.size(); i++) {
                    args.set(key.parameters().get(i), write(arguments.get(i)));
                }
                yield json;
            }
            case Message.Joined(String separator, List<Message> parts) -> {
                ObjectNode json = NODES.objectNode().put("separator", separator);
                json.putArray("parts")
                        .addAll(parts.stream().map(MessageJson::write).toList());
                yield json;
            }
        };
    }

    /** Returns empty if the JSON is malformed, or if another version wrote it with other keys or parameters. */
    static Optional<Message> read(JsonNode json) {
        if (json.isTextual()) {
            return Optional.of(Message.verbatim(json.textValue()));
        }
        if (json.has("parts")) {
            return readAll(json.path("parts").valueStream().toList())
                    .map(parts -> new Message.Joined(json.path("separator").asText(), parts));
        }
        return MessageKey.findById(json.path("key").asText())
                .flatMap(key -> readAll(key.parameters().stream()
                                .map(json.path("args")::path)
                                .toList())
                        .map(arguments -> new Message.Keyed(key, arguments)));
    }

    private static Optional<List<Message>> readAll(List<JsonNode> nodes) {
        List<Message> messages =
                nodes.stream().flatMap(node -> read(node).stream()).toList();
        return messages.size() == nodes.size() ? Optional.of(messages) : Optional.empty();
    }
}
