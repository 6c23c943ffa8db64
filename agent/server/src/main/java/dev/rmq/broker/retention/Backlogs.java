package dev.rmq.broker.retention;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Finds the oldest unread message of each consumer group in each topic, during one term. */
final class Backlogs {
    /** A new group needs a moment to store the offsets that it has chosen for all its queues. */
    static final long FIRST_COMMIT_MS = 60_000;

    /** A consumer commits every five seconds. */
    static final long STALLED_MS = 60_000;

    /** Each step skips hundreds of messages. The next scan continues. */
    private static final int MAX_FILTER_STEPS = 100;

    private static final long NONE = -1;

    private final Broker broker;
    private final Releases releases;
    private final Activity activity;
    private final LongSupplier clock;

    /** The number of queues when each key appeared, or 0 if that is not known. */
    private final Map<String, Long> firstQueues = new HashMap<>();

    private boolean isFirstScan = true;

    /** The queues with unread messages or without an offset, by key and queue. */
    private volatile Map<String, Map<Integer, Queue>> queues = new HashMap<>();

    /** A queue, for as long as its stored offset stays the same. */
    private static final class Queue {
        long stored;
        long since;

        /** How far the group's filter has passed. A lite pull consumer commits no skip. */
        long passed;
    }

    Backlogs(Broker broker, Releases releases, Activity activity, LongSupplier clock) {
        this.broker = broker;
        this.releases = releases;
        this.activity = activity;
        this.clock = clock;
        synchronized (releases) {
            firstQueues.putAll(releases.firstQueues);
        }
    }

    /**
     * Returns a hold for each key of {@code readers} that has unread messages.
     *
     * @param elsewhere the keys of other broker groups, whose topics may come to this one later
     * @param recent the position from which a hold keeps no file, so that filters do not matter
     */
    List<Hold> scan(
            Map<String, Map<Integer, Long>> readers,
            Set<String> elsewhere,
            Map<String, Integer> topics,
            long recent) {
        Map<String, Long> skipped = updateSkipped(readers);
        firstQueues.keySet().removeIf(key -> !topics.containsKey(Readers.topic(key)));
        for (String key : elsewhere) {
            if (!topics.containsKey(Readers.topic(key))) {
                // Every queue of a topic that comes later is an added one.
                firstQueues.put(key, 0L);
            }
        }

        Map<String, Map<Integer, Queue>> found = new HashMap<>();
        List<Hold> holds = new ArrayList<>();
        readers.forEach((key, offsets) -> {
            String topic = Readers.topic(key);
            if (!topic.startsWith(Readers.DEAD_LETTERS)) {
                firstQueues.putIfAbsent(key, isFirstScan ? 0L : topics.get(topic));
                Map<Integer, Long> all = new HashMap<>(offsets);
                for (int queue = 0; queue < topics.get(topic); queue++) {
                    all.putIfAbsent(queue, NONE);
                }
                if (!skipped.isEmpty()) {
                    all.keySet().removeIf(queue -> skipped.containsKey(key + "@" + queue));
                }
                Hold hold = oldest(key, all, recent, found);
                if (hold != null) {
                    holds.add(hold);
                }
            }
        });
        queues = found;
        isFirstScan = false;
        saveFirstQueues();
        return holds;
    }

    /** The next master cannot know which queues a group has passed over. */
    private void saveFirstQueues() {
        synchronized (releases) {
            releases.firstQueues.clear();
            queues.forEach((key, found) -> {
                if (!key.startsWith(Readers.RETRY)
                        && found.values().stream().anyMatch(queue -> queue.stored == NONE)) {
                    releases.firstQueues.put(key, firstQueues.get(key));
                }
            });
        }
    }

    /** A skipped queue holds again once its offset moves, or once it is read for the first time. */
    private Map<String, Long> updateSkipped(Map<String, Map<Integer, Long>> readers) {
        synchronized (releases) {
            releases.skipped
                    .entrySet()
                    .removeIf(entry -> {
                        int end = entry.getKey().lastIndexOf('@');
                        String key = entry.getKey().substring(0, end);
                        int queue = Integer.parseInt(entry.getKey().substring(end + 1));
                        boolean isNewlyRead =
                                entry.getValue() == NONE
                                        && !key.startsWith(Readers.RETRY)
                                        && activity.pulled(key, queue, false) >= 0;
                        if (isNewlyRead) {
                            firstQueues.merge(key, queue + 1L, Math::max);
                        }
                        return isNewlyRead
                                || !readers.containsKey(key)
                                || !entry.getValue()
                                        .equals(readers.get(key).getOrDefault(queue, NONE));
                    });
            return new HashMap<>(releases.skipped);
        }
    }

    private Hold oldest(
            String key,
            Map<Integer, Long> offsets,
            long recent,
            Map<String, Map<Integer, Queue>> found) {
        String topic = Readers.topic(key);
        Map<Integer, Queue> previous = queues.getOrDefault(key, Collections.emptyMap());
        Hold oldest = null;
        for (Map.Entry<Integer, Long> entry : offsets.entrySet()) {
            int id = entry.getKey();
            long stored = entry.getValue();
            if (stored != NONE && stored >= broker.maxOffset(topic, id)) {
                continue;
            }
            Queue queue = previous.get(id);
            if (queue == null || queue.stored != stored) {
                queue = new Queue();
                queue.stored = stored;
                queue.since = clock.getAsLong();
            }
            found.computeIfAbsent(key, absent -> new HashMap<>()).put(id, queue);

            long offset = stored == NONE ? start(key, id, queue.since) : stored;
            long position = offset == NONE ? Hold.NOTHING : broker.firstPosition(topic, id, offset);
            if (position < recent && !topic.startsWith(Readers.RETRY)) {
                queue.passed = skipFiltered(key, id, Math.max(offset, queue.passed));
                position = broker.firstPosition(topic, id, queue.passed);
            }
            if (position < (oldest == null ? Hold.NOTHING : oldest.position)) {
                oldest = new Hold(position, Hold.UNREAD, Readers.group(key), topic);
                oldest.isStalled = isStalled(queue);
                oldest.uncommitted = activity.pulled(key, id, true) - offset;
            }
        }
        return oldest;
    }

    /**
     * Returns the offset from which a queue without one is read, and soon stores it. A client would
     * start at the end once the first message has left the page cache.
     */
    private long start(String key, int queue, long since) {
        String topic = Readers.topic(key);
        String group = Readers.group(key);
        if (topic.startsWith(Readers.RETRY)) {
            return 0;
        }
        boolean isAdded = queue >= firstQueues.get(key);
        long pulled = activity.pulled(key, queue, false);
        boolean hasBeginning = broker.firstStored(topic, queue, 0) == 0;
        long offset = hasBeginning && (isAdded || pulled < 0) ? 0 : pulled;
        if (offset == NONE || clock.getAsLong() - since < FIRST_COMMIT_MS) {
            return offset;
        }
        if (!isAdded && pulled < 0 && activity.isConnected(group)) {
            skip(key, queue, NONE);
            return NONE;
        }
        broker.startAt(group, topic, queue, offset);
        return offset;
    }

    private long skipFiltered(String key, int queue, long from) {
        String topic = Readers.topic(key);
        String group = Readers.group(key);
        long offset = broker.firstStored(topic, queue, from);
        // A broadcast consumer's filter replaces the group's, and can outlast its connection.
        boolean isKnown = activity.isConnected(group) && !activity.hadBroadcast(group);
        for (int step = 0; isKnown && step < MAX_FILTER_STEPS; step++) {
            long next = broker.skipFiltered(group, topic, queue, offset);
            if (next <= offset) {
                break;
            }
            offset = next;
        }
        return offset;
    }

    private boolean isStalled(Queue queue) {
        return clock.getAsLong() - queue.since >= STALLED_MS;
    }

    private void skip(String key, int queue, long stored) {
        synchronized (releases) {
            releases.skipped.put(key + "@" + queue, stored);
        }
    }

    /** Releases a key's queues until their offsets move. Returns their unread messages, or -1. */
    long release(String key, boolean isOnlyStalled) {
        long messages = -1;
        for (Map.Entry<Integer, Queue> entry :
                queues.getOrDefault(key, Collections.emptyMap()).entrySet()) {
            Queue queue = entry.getValue();
            long count = broker.count(Readers.topic(key), entry.getKey(), queue.stored);
            boolean holds = count > 0 && (queue.stored != NONE || key.startsWith(Readers.RETRY));
            if (holds && (isStalled(queue) || !isOnlyStalled)) {
                skip(key, entry.getKey(), queue.stored);
                messages = Math.max(0, messages) + count;
            }
        }
        return messages;
    }

    /** Returns true if any queue of a key is released. */
    boolean hasReleased(String key) {
        synchronized (releases) {
            return releases.skipped.entrySet().stream()
                    .anyMatch(
                            queue -> queue.getKey().startsWith(key + "@") && queue.getValue() >= 0);
        }
    }
}
