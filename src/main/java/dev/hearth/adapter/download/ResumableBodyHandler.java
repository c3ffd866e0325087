// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import dev.hearth.port.TransferListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides from the response headers whether the body is appended to the partial file, replaces it, or is discarded. */
final class ResumableBodyHandler implements BodyHandler<Void> {
    private static final Pattern CONTENT_RANGE = Pattern.compile("bytes (\\d+)-\\d+/(\\d+|\\*)");
    private final PartialDownload part;
    private final long existingBytes;
    private final Optional<PartialDownload.Version> requestedVersion;
    private final TransferListener transfer;
    private final Runnable onActivity;
    private volatile @Nullable FileBodySubscriber subscriber;
    private volatile boolean html;
    private volatile boolean rangeMismatch;

    /**
     * Creates a handler for one request.
     *
     * @param requestedVersion the version named in the request, if it was a range request
     */
    ResumableBodyHandler(
            PartialDownload part,
            Optional<PartialDownload.Version> requestedVersion,
            TransferListener transfer,
            Runnable onActivity)
            throws IOException {
        this.part = part;
        this.existingBytes = part.size();
        this.requestedVersion = requestedVersion;
        this.transfer = transfer;
        this.onActivity = onActivity;
    }

    @Override
    public BodySubscriber<Void> apply(ResponseInfo response) {
        onActivity.run();
        try {
            boolean hasContent = response.statusCode() == 200 || response.statusCode() == 206;
            html = hasContent && HtmlDetector.hasHtmlContentType(response.headers());
            rangeMismatch = response.statusCode() == 206 && !html && !matchesRequestedRange(response);
            if (!hasContent || html || rangeMismatch) {
                return BodySubscribers.replacing(null);
            }
            return response.statusCode() == 200 ? restart(response) : append();
        } catch (IOException e) {
            throw new UncheckedIOException(new FileBodySubscriber.DiskWriteException(e));
        }
    }

    /** Returns whether the response was an HTML page. The partial file is left untouched in that case. */
    boolean isHtml() {
        return html;
    }

    /** Returns whether the server sent a range other than the requested one. */
    boolean isRangeMismatch() {
        return rangeMismatch;
    }

    /** Stops the transfer. Nothing is written after this returns. */
    void stop() {
        FileBodySubscriber current = subscriber;
        if (current != null) {
            current.stop();
        }
    }

    private boolean matchesRequestedRange(ResponseInfo response) {
        Matcher range = CONTENT_RANGE.matcher(
                response.headers().firstValue("Content-Range").orElse(""));
        if (requestedVersion.isEmpty() || !range.matches() || Long.parseLong(range.group(1)) != existingBytes) {
            return false;
        }
        long total = requestedVersion.get().total();
        return total < 0 || range.group(2).equals("*") || Long.parseLong(range.group(2)) == total;
    }

    private BodySubscriber<Void> append() throws IOException {
        return save(existingBytes, requestedVersion.orElseThrow().total());
    }

    private BodySubscriber<Void> restart(ResponseInfo response) throws IOException {
        long total = response.headers().firstValueAsLong("Content-Length").orElse(-1);
        part.begin(validator(response).map(text -> new PartialDownload.Version(text, total)));
        return save(0, total);
    }

    /** Returns the value for If-Range. A weak ETag is not sufficient for resuming (RFC 9110, section 13.1.5). */
    private static Optional<String> validator(ResponseInfo response) {
        return response.headers()
                .firstValue("ETag")
                .filter(tag -> tag.startsWith("\""))
                .or(() -> response.headers().firstValue("ETag").isPresent()
                        ? Optional.empty()
                        : response.headers().firstValue("Last-Modified"));
    }

    private BodySubscriber<Void> save(long offset, long total) throws IOException {
        DiskSpaceCheck.require(part.file(), total - offset);
        FileBodySubscriber created = new FileBodySubscriber(part.file(), offset, total, transfer, onActivity);
        subscriber = created;
        return created;
    }
}
