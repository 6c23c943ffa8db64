package dev.rmq.retention;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Finds the oldest unread message of each consumer group in each topic. */
final class Backlogs {
    /** A new group needs a moment to store the offsets that it has chosen for all its queues. */
    static final long FIRST_COMMIT_MS = 60_000;

    /** Each step skips hundreds of messages. The next scan continues. */
    private static final int MAX_FILTER_STEPS = 100;

    private final Broker broker;
    private final LongSupplier clock;

    /** When each queue was first seen without an offset, by {@code topic@group@queue}. */
    private Map<String, Long> missingSince = new HashMap<>();

    /**
     * How far a group's filter has passed, by {@code topic@group@queue@offset}. A lite pull
     * consumer commits only the messages that it has received.
     */
    private Map<String, Long> passed = new HashMap<>();

    Backlogs(Broker broker, LongSupplier clock) {
        this.broker = broker;
        this.clock = clock;
    }

    /**
     * Returns a hold for each key of {@code readers} that has unread messages.
     *
     * @param recent the position from which a hold keeps no file, so that filters do not matter
     */
    List<Hold> scan(
            Map<String, Map<Integer, Long>> readers, Map<String, Integer> topics, long recent) {
        Map<String, Long> missingBefore = missingSince;
        Map<String, Long> passedBefore = passed;
        missingSince = new HashMap<>();
        passed = new HashMap<>();

        List<Hold> holds = new ArrayList<>();
        for (Map.Entry<String, Map<Integer, Long>> reader : readers.entrySet()) {
            String key = reader.getKey();
            String topic = Readers.topic(key);
            String group = Readers.group(key);
            if (topic.startsWith(Readers.DEAD_LETTERS)) {
                continue;
            }
            Map<Integer, Long> offsets = new HashMap<>(reader.getValue());
            for (int queue = 0; queue < topics.get(topic); queue++) {
                if (!offsets.containsKey(queue) && isAdded(key, queue, missingBefore)) {
                    offsets.put(queue, 0L);
                }
            }

            long oldest = Hold.NOTHING;
            for (Map.Entry<Integer, Long> queue : offsets.entrySet()) {
                long position = broker.firstPosition(topic, queue.getKey(), queue.getValue());
                if (position < recent && !topic.startsWith(Readers.RETRY)) {
                    long offset = skipFiltered(key, queue.getKey(), queue.getValue(), passedBefore);
                    position = broker.firstPosition(topic, queue.getKey(), offset);
                }
                oldest = Math.min(oldest, position);
            }
            // A group that has changed to broadcasting no longer advances its stored offsets.
            if (oldest != Hold.NOTHING && broker.broadcastAddresses(group).isEmpty()) {
                holds.add(new Hold(oldest, Hold.UNREAD, group, topic));
            }
        }
        return holds;
    }

    /**
     * Returns true if a queue without an offset is read from its beginning, and soon stores that
     * offset. A client would start at the end once the first message has left the page cache.
     */
    private boolean isAdded(String key, int queue, Map<String, Long> missingBefore) {
        String topic = Readers.topic(key);
        if (topic.startsWith(Readers.RETRY)) {
            return true;
        }
        if (broker.firstStored(topic, queue, 0) > 0) {
            return false;
        }
        long now = clock.getAsLong();
        long since = missingBefore.getOrDefault(key + "@" + queue, now);
        missingSince.put(key + "@" + queue, since);
        if (now - since >= FIRST_COMMIT_MS) {
            broker.startAtBeginning(Readers.group(key), topic, queue);
        }
        return true;
    }

    private long skipFiltered(String key, int queue, long stored, Map<String, Long> passedBefore) {
        String topic = Readers.topic(key);
        String name = key + "@" + queue + "@" + stored;
        long offset = broker.firstStored(topic, queue, passedBefore.getOrDefault(name, stored));
        for (int step = 0; step < MAX_FILTER_STEPS; step++) {
            long next = broker.skipFiltered(Readers.group(key), topic, queue, offset);
            if (next <= offset) {
                break;
            }
            offset = next;
        }
        passed.put(name, offset);
        return offset;
    }
}
