// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

/**
 * A container image by its parts, read as container runtimes do.
 *
 * @param registry {@code ghcr.io}, with its port when there is one
 * @param path {@code library/traefik}
 * @param reference its digest when it has one, else its tag
 */
public record ImageName(String registry, String path, String reference) {
    private static final String HUB = "docker.io";

    /** What stands before the first slash is a host when it looks like one, else it is Docker Hub's. */
    public static ImageName of(String image) {
        int slash = image.indexOf('/');
        String first = slash < 0 ? "" : image.substring(0, slash);
        boolean host = first.contains(".") || first.contains(":") || first.equals("localhost");
        String registry = host ? first : HUB;
        String rest = host ? image.substring(slash + 1) : image;
        int digest = rest.indexOf('@');
        String named = digest < 0 ? rest : rest.substring(0, digest);
        int tag = named.indexOf(':');
        String path = tag < 0 ? named : named.substring(0, tag);
        String reference = digest >= 0 ? rest.substring(digest + 1) : tag < 0 ? "latest" : named.substring(tag + 1);
        return new ImageName(
                registry, registry.equals(HUB) && !path.contains("/") ? "library/" + path : path, reference);
    }

    public boolean sameRepository(ImageName other) {
        return registry.equals(other.registry) && path.equals(other.path);
    }

    /** Whether its tag is of a newer version; of a digest and of a tag without numbers nobody can tell. */
    public boolean upgrades(ImageName other) {
        return numbered() && other.numbered() && Releases.newer(reference, other.reference);
    }

    private boolean numbered() {
        return !reference.contains(":") && reference.matches(".*\\d.*");
    }
}
