package dev.rmq.broker.retention;

/**
 * Pauses the copying of dead letters and timers when they are most of the log. Deleting a file then
 * frees little, and the broker would rewrite its log without end.
 */
final class CopyBudget {
    static final long PAUSE_MS = 600_000;

    private long copied;
    private long deleted;

    /** The end of the log when the present pass over it began. */
    private long passEnd;

    private long pausedUntil = Long.MIN_VALUE;

    boolean allows(long now) {
        return now >= pausedUntil;
    }

    void onCopied(int bytes) {
        copied += bytes;
    }

    void onDeleted(long start, long end, long logEnd, long now) {
        if (deleted == 0) {
            passEnd = logEnd - copied;
        }
        deleted += end - start;
        if (end >= passEnd) {
            if (copied > deleted / 4 * 3) {
                pausedUntil = now + PAUSE_MS;
            }
            copied = 0;
            deleted = 0;
        }
    }
}
