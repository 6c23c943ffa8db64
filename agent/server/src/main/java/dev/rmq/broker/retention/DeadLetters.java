package dev.rmq.broker.retention;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * The dead letters that are neither read nor discarded, and whose group exists and is not
 * transient.
 */
final class DeadLetters {
    private final Broker broker;

    /** The offset below which each topic's letters have been copied. */
    private final Map<String, Long> copied = new HashMap<>();

    /** The first unread offset of each dead-letter topic. RocketMQ writes only to queue 0. */
    private final Map<String, Long> unread = new TreeMap<>();

    DeadLetters(Broker broker) {
        this.broker = broker;
    }

    /** A letter is read once every group that reads its topic has passed it. */
    void scan(Readers readers, Map<String, Map<Integer, Long>> offsets, Set<String> topics) {
        Map<String, Long> slowest = new HashMap<>();
        offsets.forEach((key, queues) -> {
            if (key.startsWith(Readers.DEAD_LETTERS)) {
                slowest.merge(Readers.topic(key), queues.getOrDefault(0, 0L), Math::min);
            }
        });
        unread.clear();
        copied.entrySet().removeIf(topic -> topic.getValue() > broker.maxOffset(topic.getKey(), 0));
        for (String topic : topics) {
            if (topic.startsWith(Readers.DEAD_LETTERS)
                    && broker.hasGroup(group(topic))
                    && !readers.isTransient(group(topic))) {
                long done = Math.max(readers.discardedBelow(group(topic)), copiedBelow(topic));
                done = Math.max(done, slowest.getOrDefault(topic, 0L));
                unread.put(topic, broker.firstStored(topic, 0, done));
            }
        }
    }

    private long copiedBelow(String topic) {
        return copied.getOrDefault(topic, 0L);
    }

    private static String group(String topic) {
        return topic.substring(Readers.DEAD_LETTERS.length());
    }

    /** Returns the number of unread letters of each group that has any. */
    Map<String, Long> counts() {
        Map<String, Long> counts = new TreeMap<>();
        unread.forEach(
                (topic, first) -> counts.put(group(topic), broker.maxOffset(topic, 0) - first));
        counts.values().removeIf(count -> count <= 0);
        return counts;
    }

    Hold oldest() {
        Hold oldest = new Hold(Hold.NOTHING, Hold.DEAD);
        for (Map.Entry<String, Long> topic : unread.entrySet()) {
            long position = broker.firstPosition(topic.getKey(), 0, topic.getValue());
            if (position < oldest.position) {
                oldest = new Hold(position, Hold.DEAD, group(topic.getKey()), topic.getKey());
            }
        }
        return oldest;
    }

    /** Passes each unread letter before {@code limit} to {@code copier}, once. */
    void copy(long limit, LongConsumer copier) {
        for (Map.Entry<String, Long> topic : unread.entrySet()) {
            for (long position;
                    (position = broker.firstPosition(topic.getKey(), 0, topic.getValue()))
                            < limit; ) {
                copier.accept(position);
                topic.setValue(topic.getValue() + 1);
                copied.put(topic.getKey(), topic.getValue());
            }
        }
    }
}
