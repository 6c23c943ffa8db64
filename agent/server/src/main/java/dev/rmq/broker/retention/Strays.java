package dev.rmq.broker.retention;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * The retries that no connected consumer of their group reads, after a change of client type.
 *
 * <p>Only a remoting push consumer reads {@code %RETRY%group}, and only an unordered POP consumer
 * reads {@code %RETRY%group+topic}. A retry moves to the one that is read. If neither is, it is
 * copied to the log's end like a dead letter.
 */
final class Strays {
    /** More retries are left to the next round, which keeps a round short. */
    private static final int BATCH = 1000;

    private final Broker broker;
    private final Log log;
    private final Activity activity;

    /** The first offset that is neither consumed nor copied, by key and queue. */
    private Map<String, Map<Integer, Long>> next = new TreeMap<>();

    private boolean hasCopied;

    Strays(Broker broker, Log log, Activity activity) {
        this.broker = broker;
        this.log = log;
        this.activity = activity;
    }

    /** Finds the stranded keys among the holds. */
    void scan(List<Hold> holds, Map<String, Map<Integer, Long>> offsets) {
        Map<String, Map<Integer, Long>> previous = next;
        next = new TreeMap<>();
        for (Hold hold : holds) {
            if (hold.topic.startsWith(Readers.RETRY) && isStranded(hold.group, hold.topic)) {
                String key = hold.topic + "@" + hold.group;
                Map<Integer, Long> queues = new HashMap<>(offsets.get(key));
                queues.putIfAbsent(0, 0L);
                if (hasCopied && previous.containsKey(key)) {
                    previous.get(key).forEach((id, offset) -> queues.merge(id, offset, Math::max));
                }
                next.put(key, queues);
            }
        }
    }

    private boolean isStranded(String group, String topic) {
        if (topic.equals(Readers.RETRY + group)) {
            return activity.hasRecentRequest(group) && !readsOwnRetries(group);
        }
        String origin = Readers.origin(group, topic);
        return topic.equals(broker.popRetryTopic(group, origin))
                && activity.skipsPopRetries(origin + "@" + group);
    }

    private boolean readsOwnRetries(String group) {
        String retries = Readers.RETRY + group;
        return activity.isUsed(retries + "@" + group)
                || broker.subscriptions(group).contains(retries);
    }

    boolean contains(Hold hold) {
        return next.containsKey(hold.topic + "@" + hold.group);
    }

    /** Returns the number of stranded retries of each key that has any. */
    Map<String, Long> counts() {
        Map<String, Long> counts = new TreeMap<>();
        next.forEach((key, queues) ->
                queues.forEach((id, offset) ->
                        counts.merge(
                                key, broker.count(Readers.topic(key), id, offset), Long::sum)));
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    /**
     * Moves retries to the topics that are read, while the broker has room for new messages.
     * Returns true if {@link #commit} has work.
     */
    boolean move(Room room) {
        next.forEach((key, queues) ->
                queues.entrySet()
                        .forEach(queue -> {
                            int count = 0;
                            while (count < BATCH
                                    && !room.isFull(broker.logEnd())
                                    && copyNext(key, queue, Hold.NOTHING, false) > 0) {
                                count++;
                            }
                        }));
        return hasCopied;
    }

    /** Copies each stranded retry before {@code limit}, once. */
    void copy(long limit, IntConsumer onCopied) {
        next.forEach((key, queues) ->
                queues.entrySet()
                        .forEach(queue -> {
                            for (int size; (size = copyNext(key, queue, limit, true)) > 0; ) {
                                onCopied.accept(size);
                            }
                        }));
    }

    /** Returns the size of the retry that it has copied, or 0. */
    private int copyNext(String key, Map.Entry<Integer, Long> queue, long limit, boolean mayStay) {
        String topic = Readers.topic(key);
        String group = Readers.group(key);
        long offset = broker.firstStored(topic, queue.getKey(), queue.getValue());
        long position = broker.firstPosition(topic, queue.getKey(), offset);
        if (position >= limit) {
            return 0;
        }
        boolean isPop = !topic.equals(Readers.RETRY + group);
        String origin = isPop ? Readers.origin(group, topic) : log.origin(position);
        String target = isPop ? Readers.RETRY + group : broker.popRetryTopic(group, origin);
        boolean isRead =
                isPop ? readsOwnRetries(group) : activity.readsPopRetries(origin + "@" + group);
        if (!isRead && !mayStay) {
            return 0;
        }
        if (isRead) {
            broker.createRetryTopic(group, target);
        }
        int size = isRead ? log.copyAsRetry(position, origin, target) : log.copy(position);
        queue.setValue(offset + 1);
        hasCopied = true;
        return size;
    }

    /** Stores the offsets after the copied retries. The copies must be replicated and flushed. */
    void commit() {
        if (hasCopied) {
            next.forEach((key, queues) ->
                    queues.forEach((id, offset) ->
                            broker.advance(Readers.group(key), Readers.topic(key), id, offset)));
        }
        hasCopied = false;
    }
}
