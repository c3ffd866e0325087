// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import dev.hearth.port.TransferListener;
import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Appends a response body to a partial file. The bytes already received are kept if the connection drops. */
final class FileBodySubscriber implements BodySubscriber<Void> {
    private static final int PROGRESS_INTERVAL_BYTES = 1 << 18;

    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final FileChannel out;
    private final TransferListener transfer;
    private final long total;
    private final Runnable onActivity;
    private Flow.@Nullable Subscription subscription;
    private long position;
    private long reported;

    /**
     * Opens the file at the offset.
     *
     * @param total the size of the complete file in bytes, or -1 if unknown
     * @param onActivity called whenever data arrives
     */
    FileBodySubscriber(Path file, long offset, long total, TransferListener transfer, Runnable onActivity)
            throws IOException {
        this.out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        this.position = offset;
        this.reported = offset;
        this.total = total;
        this.transfer = transfer;
        this.onActivity = onActivity;
        out.truncate(offset);
        out.position(offset);
        transfer.onProgress(offset, total);
    }

    @Override
    public CompletionStage<Void> getBody() {
        return done;
    }

    @Override
    public void onSubscribe(Flow.Subscription newSubscription) {
        subscription = newSubscription;
        newSubscription.request(1);
    }

    @Override
    public synchronized void onNext(List<ByteBuffer> buffers) {
        if (done.isDone() || subscription == null) {
            return;
        }
        onActivity.run();
        try {
            for (ByteBuffer bytes : buffers) {
                write(bytes);
            }
            subscription.request(1);
        } catch (IOException e) {
            subscription.cancel();
            finish(new DiskWriteException(e));
        }
    }

    /** Writes all remaining bytes of the buffer. */
    void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            position += out.write(bytes);
        }
        if (position - reported >= PROGRESS_INTERVAL_BYTES) {
            reported = position;
            transfer.onProgress(position, total);
        }
    }

    @Override
    public synchronized void onError(Throwable cause) {
        finish(cause);
    }

    @Override
    public synchronized void onComplete() {
        transfer.onProgress(position, total);
        finish(null);
    }

    /** Stops the transfer. Nothing is written after this returns. */
    synchronized void stop() {
        if (subscription != null) {
            subscription.cancel();
        }
        finish(new IOException("stopped"));
    }

    private void finish(@Nullable Throwable cause) {
        Throwable failure = cause;
        try {
            out.close();
        } catch (IOException e) {
            failure = failure == null ? new DiskWriteException(e) : failure;
        }
        if (failure == null) {
            done.complete(null);
        } else {
            done.completeExceptionally(failure);
        }
    }

    /** Signals that the local disk failed, not the network. */
    static final class DiskWriteException extends IOException {
        private static final long serialVersionUID = 1L;

        DiskWriteException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
