// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

/** Provides the titles of steps and the reasons for their dependencies. */
public record StepText(Texts texts) {
    /**
     * Returns the title of a step.
     *
     * @param id the full step id, which is returned if the step has no title
     */
    public String title(String id) {
        return getOrDefault("step." + id.substring(id.lastIndexOf('/') + 1), id);
    }

    /**
     * Returns the reason for a dependency.
     *
     * @param reasonKey the edge's text key, with or without the {@code edge.} prefix
     */
    public String edgeReason(String reasonKey) {
        String key = reasonKey.substring(reasonKey.indexOf('.') + 1);
        return getOrDefault("edge." + key, key.replace('-', ' '));
    }

    private String getOrDefault(String key, String fallback) {
        return texts.has(key) ? texts.get(key) : fallback;
    }
}
