// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import dev.hearth.domain.secret.SecretMasker;
import dev.hearth.support.UserPaths;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the URLs in one releases.yaml to absolute URLs.
 *
 * @param base the location of that file
 * @param mirrorRoot the root of a mirror that has no releases.yaml of its own; every HTTP URL is rewritten to
 *     {@code <host>/<path>} below it
 */
record ReleaseUrlResolver(URI base, @Nullable URI mirrorRoot) {
    /**
     * Matches text that starts with a URL scheme. The scheme must have at least two characters, because
     * {@code C:\mirror} is a folder.
     */
    private static final Pattern SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z0-9.-]+:.*");

    private static final Set<String> HTTP_SCHEMES = Set.of("http", "https");

    /** Parses a folder's path or URL. The result ends with a slash, so that names resolve below it. */
    static URI parseFolder(String text) throws URISyntaxException {
        URI uri = parseFile(text);
        return uri.getRawPath().endsWith("/") ? uri : new URI(uri + "/");
    }

    /** Parses a file's path or URL. May also throw InvalidPathException. */
    static URI parseFile(String text) throws URISyntaxException {
        URI uri = SCHEME.matcher(text).matches()
                ? new URI(text.strip())
                : UserPaths.parse(text).toAbsolutePath().normalize().toUri();
        return requireSupported(uri);
    }

    static boolean isHttp(URI uri) {
        return uri.getScheme() != null && HTTP_SCHEMES.contains(uri.getScheme().toLowerCase(Locale.ROOT));
    }

    /**
     * Returns the absolute URL. A plus sign is encoded as %2B because some object stores read it as a space.
     *
     * @throws URISyntaxException if the URL is malformed, has an unsupported scheme, or is a local file named by a
     *     remote releases.yaml
     */
    String resolve(String text) throws URISyntaxException {
        URI uri = base.resolve(new URI(text));
        if (mirrorRoot != null && isHttp(uri)) {
            uri = mirrorRoot.resolve(uri.getHost() + uri.getRawPath());
        }
        requireSupported(uri);
        if (isHttp(base) && !isHttp(uri)) {
            throw new URISyntaxException(text, "a remote releases.yaml must not refer to a local file");
        }
        return uri.toString().replace("+", "%2B");
    }

    private static URI requireSupported(URI uri) throws URISyntaxException {
        boolean isFile = "file".equalsIgnoreCase(uri.getScheme()) && uri.getRawPath() != null;
        if (!isFile && !(isHttp(uri) && uri.getHost() != null)) {
            throw new URISyntaxException(uri.toString(), "not an http, https or file URL");
        }
        if (uri.getRawUserInfo() != null) {
            throw new URISyntaxException(
                    SecretMasker.maskUrlCredentials(uri.toString()), "credentials in the URL are not supported");
        }
        return uri;
    }
}
