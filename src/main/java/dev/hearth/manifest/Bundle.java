// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import java.util.ArrayList;
import java.util.List;

/**
 * Manifests as one text that is read without a parser of YAML: before each a line with its sum, its name and its
 * length.
 */
public final class Bundle {
    private static final String NO_NAMESPACE = "-";

    private Bundle() {}

    public static String text(List<Manifest> manifests) {
        StringBuilder text = new StringBuilder();
        for (Manifest manifest : manifests) {
            ObjectRef ref = manifest.ref();
            text.append(String.join(
                            " ",
                            manifest.sum(),
                            ref.apiVersion(),
                            ref.kind(),
                            ref.namespace().isEmpty() ? NO_NAMESPACE : ref.namespace(),
                            ref.name(),
                            String.valueOf(manifest.yaml().length())))
                    .append('\n')
                    .append(manifest.yaml());
        }
        return text.toString();
    }

    /** @throws IllegalArgumentException when it is no such text */
    public static List<Manifest> read(String text) {
        List<Manifest> manifests = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            int end = text.indexOf('\n', at);
            String[] words = text.substring(at, Math.max(at, end)).split(" ", -1);
            if (words.length != 6) {
                throw new IllegalArgumentException("no manifest at " + at);
            }
            int next = end + 1 + Integer.parseInt(words[5]);
            ObjectRef ref = new ObjectRef(words[1], words[2], words[3].equals(NO_NAMESPACE) ? "" : words[3], words[4]);
            manifests.add(Manifest.summed(ref, text.substring(end + 1, next), words[0]));
            at = next;
        }
        return List.copyOf(manifests);
    }
}
