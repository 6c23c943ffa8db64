package dev.rmq.broker.replication;

import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Delays replication until a replica has its master's topics, consumer groups and offsets.
 *
 * <p>RocketMQ copies them on a timer, but a replica is electable as soon as it has the messages. No
 * method blocks. Times are monotonic milliseconds.
 */
final class MetadataGate {
    /** A failover is shorter, so it does not wait for a copy. */
    static final int STALE_MS = 30_000;

    /** After this time, replicating messages matters more than refreshing older metadata. */
    static final int REFRESH_MS = 5000;

    static final int RETRY_MS = 500;

    /** Copies the metadata, and throws unless the copy is complete. */
    interface Copy {
        void from(String master) throws Exception;
    }

    private final Copy copy;
    private final Executor executor;
    private final Consumer<String> log;
    private long staleAt = Long.MIN_VALUE;
    private long attemptedAt = Long.MIN_VALUE;
    private boolean isCopying;
    private String lastResult = "";

    MetadataGate(Copy copy, Executor executor, Consumer<String> log) {
        this.copy = copy;
        this.executor = executor;
        this.log = log;
    }

    /** A master's metadata is current by definition. */
    synchronized void onElected() {
        staleAt = Long.MAX_VALUE;
    }

    /** Makes another copy due. */
    synchronized void expire() {
        staleAt = Long.MIN_VALUE;
        attemptedAt = Long.MIN_VALUE;
    }

    synchronized void onDisconnected(long now) {
        staleAt = Math.min(staleAt, now + STALE_MS);
    }

    /**
     * Returns true if replication may start. Starts a copy if one is due.
     *
     * @param isNewStore true if the broker has no older metadata to fall back on
     */
    synchronized boolean isOpen(String master, boolean isNewStore, long connectedAt, long now) {
        if (now < staleAt) {
            staleAt = Long.MAX_VALUE;
            return true;
        }
        boolean hasFailed = !isCopying && attemptedAt >= connectedAt;
        if (!isNewStore && (hasFailed || now - connectedAt >= REFRESH_MS)) {
            return true;
        }
        if (!isCopying && now >= attemptedAt + RETRY_MS) {
            isCopying = true;
            attemptedAt = now;
            executor.execute(() -> attempt(master));
        }
        return false;
    }

    private void attempt(String master) {
        try {
            copy.from(master);
            finish(true, "copied topics and offsets from " + master);
        } catch (Exception | LinkageError | OutOfMemoryError e) {
            finish(false, "cannot copy topics and offsets from " + master + ": " + e);
        }
    }

    private synchronized void finish(boolean isComplete, String result) {
        isCopying = false;
        if (isComplete) {
            staleAt = Long.MAX_VALUE;
        }
        if (isComplete || !result.equals(lastResult)) {
            log.accept(result);
        }
        lastResult = result;
    }
}
