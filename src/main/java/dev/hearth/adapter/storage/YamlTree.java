// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/**
 * Parses one YAML document into a node tree.
 *
 * <p>Aliases are rejected because a few lines of them can expand without limit. Duplicate keys are rejected because one
 * of the values would be lost silently.
 */
final class YamlTree {
    /** Far larger than any of Hearth's files. */
    static final int MAX_BYTES = 1 << 20;
    /**
     * The maximum nesting depth. Deep nesting makes parsing slow: for each level that it opens, SnakeYAML scans up to a
     * thousand open ones.
     */
    private static final int MAX_DEPTH = 50;

    private YamlTree() {}

    /**
     * Reads and parses a file.
     *
     * @throws IOException if the file cannot be read
     * @throws YamlReadException if it is larger than {@link #MAX_BYTES}, is not in a Unicode encoding, or is not a
     *     single YAML mapping
     */
    static MappingNode read(Path file) throws IOException, YamlReadException {
        return parse(readText(file));
    }

    /**
     * Reads UTF-8, or UTF-16 with a byte order mark (YAML 1.2, 5.2), which is what Windows calls "Unicode". The byte
     * order mark is removed.
     */
    static String readText(Path file) throws IOException, YamlReadException {
        byte[] bytes;
        // Check the size first and limit the read as well, because a device or a growing file reports the wrong size.
        if (Files.size(file) > MAX_BYTES) {
            throw new YamlReadException(Files.size(file) + " bytes", null);
        }
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        }
        if (bytes.length > MAX_BYTES) {
            throw new YamlReadException("more than " + MAX_BYTES + " bytes", null);
        }
        boolean hasUtf16Bom =
                bytes.length > 1 && ((bytes[0] == -1 && bytes[1] == -2) || (bytes[0] == -2 && bytes[1] == -1));
        CharBuffer text = CharBuffer.allocate(bytes.length);
        CoderResult result = (hasUtf16Bom ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes), text, true);
        text.flip();
        if (result.isError()) {
            String before = text.toString();
            int line = Math.toIntExact(before.chars().filter(c -> c == '\n').count());
            throw new YamlReadException(
                    "no UTF-8",
                    "encoding",
                    new Mark("", text.length(), line, text.length() - before.lastIndexOf('\n') - 1, new int[0], 0));
        }
        return text.toString().replaceFirst("^\uFEFF", "");
    }

    static MappingNode parse(String text) throws YamlReadException {
        return parse(text, false);
    }

    /**
     * Parses a mapping.
     *
     * @param keepComments whether to keep comments for printing; SnakeYAML is then slightly more lenient with unusual
     *     input
     */
    static MappingNode parse(String text, boolean keepComments) throws YamlReadException {
        try {
            int depth = 0;
            for (Event event : newYaml(false).parse(new StringReader(text))) {
                if (event instanceof AliasEvent) {
                    throw new YamlReadException("an alias (*), which is not supported", event.getStartMark());
                }
                depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
                if (depth > MAX_DEPTH) {
                    throw new YamlReadException("more than " + MAX_DEPTH + " levels", event.getStartMark());
                }
            }
            Node root = newYaml(keepComments).compose(new StringReader(text));
            if (root instanceof MappingNode mapping) {
                checkKeys(mapping);
                return mapping;
            }
            throw new YamlReadException(
                    root == null || isNull(root) ? "nothing" : typeName(root),
                    root == null ? null : root.getStartMark());
        } catch (MarkedYAMLException e) {
            throw YamlReadException.of(e);
        } catch (YAMLException e) {
            throw new YamlReadException(
                    String.valueOf(e.getMessage()).lines().findFirst().orElse("no YAML"), null);
        }
    }

    static String toYaml(Node node) {
        StringWriter text = new StringWriter();
        newYaml(true).serialize(node, text);
        return text.toString().replaceFirst("^\uFEFF", "");
    }

    /** Returns the name of the node's type for error messages. */
    static String typeName(Node node) {
        return switch (node.getNodeId()) {
            case sequence -> "list";
            case mapping -> "mapping";
            default -> "text";
        };
    }

    static boolean isNull(Node node) {
        return node instanceof ScalarNode && node.getTag().equals(Tag.NULL);
    }

    static String key(NodeTuple tuple) {
        return ((ScalarNode) tuple.getKeyNode()).getValue();
    }

    private static void checkKeys(Node node) throws YamlReadException {
        if (node instanceof SequenceNode sequence) {
            for (Node each : sequence.getValue()) {
                checkKeys(each);
            }
        } else if (node instanceof MappingNode mapping) {
            Set<String> keys = new HashSet<>();
            for (NodeTuple tuple : mapping.getValue()) {
                if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                    throw new YamlReadException(
                            "a key that is not a scalar", tuple.getKeyNode().getStartMark());
                }
                if (!keys.add(key.getValue())) {
                    throw new YamlReadException("a second " + key.getValue(), key.getStartMark());
                }
                checkKeys(tuple.getValueNode());
            }
        }
    }

    /** Creates a new instance each time, because Yaml is not thread-safe. */
    private static Yaml newYaml(boolean keepComments) {
        LoaderOptions in = new LoaderOptions();
        in.setProcessComments(keepComments);
        DumperOptions out = new DumperOptions();
        out.setProcessComments(keepComments);
        out.setIndicatorIndent(2);
        out.setIndentWithIndicator(true);
        out.setSplitLines(false);
        out.setWidth(1 << 16);
        return new Yaml(new SafeConstructor(in), new Representer(out), out, in);
    }
}
