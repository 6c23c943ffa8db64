package dev.rmq.broker.retention;

import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;

/** The messages that the broker itself has yet to deliver. */
interface Pending {
    /**
     * Records the progress, which the other methods use.
     *
     * @param isUrgent true if the progress is worth a write to disk
     */
    void snapshot(boolean isUrgent) throws IOException;

    /** Adds the oldest delayed message, and the oldest open transaction. */
    void addHolds(List<Hold> holds);

    /** Returns the oldest timer before {@code limit}. With {@code canCopy}, only an overdue one. */
    Hold oldestTimer(long limit, boolean canCopy);

    /** Adds every POP checkpoint and acknowledgement that the revival has not finished. */
    void readCheckpoints(PopCheckpoints checkpoints);

    /** Passes each pending timer before {@code limit} to {@code copier}, once. */
    void copyTimers(long limit, LongConsumer copier);
}
