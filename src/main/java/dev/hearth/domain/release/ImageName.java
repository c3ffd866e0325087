// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

/**
 * A container image reference, parsed the way container runtimes parse it.
 *
 * @param registry such as {@code ghcr.io}, including the port if there is one
 * @param path such as {@code library/traefik}
 * @param reference the digest if there is one, otherwise the tag
 */
public record ImageName(String registry, String path, String reference) {
    private static final String DOCKER_HUB = "docker.io";

    /**
     * Parses an image reference. The part before the first slash is the registry if it looks like a host; otherwise the
     * registry is Docker Hub.
     */
    public static ImageName of(String image) {
        int slash = image.indexOf('/');
        String first = slash < 0 ? "" : image.substring(0, slash);
        boolean hasRegistry = first.contains(".") || first.contains(":") || first.equals("localhost");
        String registry = hasRegistry ? first : DOCKER_HUB;
        String rest = hasRegistry ? image.substring(slash + 1) : image;
        int digest = rest.indexOf('@');
        String withoutDigest = digest < 0 ? rest : rest.substring(0, digest);
        int tag = withoutDigest.indexOf(':');
        String path = tag < 0 ? withoutDigest : withoutDigest.substring(0, tag);
        String reference =
                digest >= 0 ? rest.substring(digest + 1) : tag < 0 ? "latest" : withoutDigest.substring(tag + 1);
        return new ImageName(
                registry, registry.equals(DOCKER_HUB) && !path.contains("/") ? "library/" + path : path, reference);
    }

    public boolean hasSameRepository(ImageName other) {
        return registry.equals(other.registry) && path.equals(other.path);
    }

    /**
     * Returns whether this tag is a newer version. Digests and tags without digits cannot be compared and yield false.
     */
    public boolean isNewerThan(ImageName other) {
        return hasVersionTag() && other.hasVersionTag() && Releases.isNewer(reference, other.reference);
    }

    private boolean hasVersionTag() {
        return !reference.contains(":") && reference.matches(".*\\d.*");
    }
}
