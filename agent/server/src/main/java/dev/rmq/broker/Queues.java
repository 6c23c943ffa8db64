package dev.rmq.broker;

import org.apache.rocketmq.store.MessageStore;

/** Reads a broker's consume queues. */
public final class Queues {
    private Queues() {}

    /** Returns the offset after the last message. */
    public static long maxOffset(MessageStore store, String topic, int queue) {
        try {
            return store.getMaxOffsetInQueue(topic, queue);
        } catch (Exception e) {
            // Older versions lack the class of this exception.
            throw new IllegalStateException(e);
        }
    }
}
