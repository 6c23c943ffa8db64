package dev.rmq.retention;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Decides which consumer groups still read which topics, during one term as master.
 *
 * <p>A key is {@code topic@group}, as in RocketMQ's table of offsets.
 */
final class Readers {
    static final String RETRY = "%RETRY%";
    static final String DEAD_LETTERS = "%DLQ%";

    /** Between the group and the topic, in the old and the new name of a POP retry topic. */
    static final String[] RETRY_SEPARATORS = {"_", "+"};

    /** How long a topic must be missing from a group's heartbeats, which arrive every 30 s. */
    static final long UNSUBSCRIBED_MS = 120_000;

    /**
     * The same for a group behind a proxy, of which a broker sees only the requests. A slow
     * consumer of several topics can leave one of them alone for many minutes.
     */
    static final long UNUSED_MS = 3_600_000;

    /** A group behind a proxy counts as connected for this long after a request. */
    private static final long SILENCE_MS = 60_000;

    final Broadcasts broadcasts;

    /** The keys that the masters of other broker groups report. */
    volatile Set<String> elsewhere = Collections.emptySet();

    /** The keys that hold the log, as of the last scan. */
    volatile Set<String> holding = Collections.emptySet();

    private final Broker broker;
    private final Releases releases;
    private final LongSupplier clock;

    /** The keys that requests have named since the last scan. True if one asked for messages. */
    private final Map<String, Boolean> requests = new ConcurrentHashMap<>();

    private final Map<String, Long> usedAt = new HashMap<>();
    private final Map<String, Long> groupRequestAt = new HashMap<>();

    Readers(Broker broker, Releases releases, LongSupplier clock) {
        this.broker = broker;
        this.releases = releases;
        this.clock = clock;
        broadcasts = new Broadcasts(broker, clock);
    }

    /** Returns true for the groups of RocketMQ's servers, {@code mqadmin} and the Dashboard. */
    static boolean isSystemGroup(String group) {
        return group.startsWith("CID_RMQ_SYS_")
                || group.startsWith("CID_ONS")
                || (" CID_DefaultHeartBeatSyncerTopic FILTERSRV_CONSUMER SCHEDULE_CONSUMER"
                                + " SELF_TEST_C_GROUP TOOLS_CONSUMER __MONITOR_CONSUMER ")
                        .contains(" " + group + " ");
    }

    static String topic(String key) {
        return key.substring(0, key.indexOf('@'));
    }

    static String group(String key) {
        return key.substring(key.indexOf('@') + 1);
    }

    /** Returns the topic whose POP retries are in {@code topic}, or else {@code topic}. */
    static String origin(String group, String topic) {
        int length = RETRY.length() + group.length() + 1;
        boolean isRetry = topic.startsWith(RETRY + group) && topic.length() > length;
        return isRetry ? topic.substring(length) : topic;
    }

    void onRequest(String key, boolean isRead) {
        requests.merge(key, isRead, Boolean::logicalOr);
    }

    /** Returns the offsets of the keys that hold the log. A queue can lack its offset. */
    Map<String, Map<Integer, Long>> scan(Map<String, Integer> topics) {
        Map<String, Map<Integer, Long>> offsets = broker.offsets();
        // Offsets of broadcast consumers behind a proxy have a third part.
        offsets.keySet().removeIf(key -> key.split("@").length != 2 || isSystemGroup(group(key)));
        synchronized (releases) {
            releases.offsets.entrySet().removeIf(release -> isObsolete(release, topics));
            updateReleases(offsets);
            releases.save();
        }

        Map<String, Map<Integer, Long>> result = new HashMap<>();
        Map<String, Boolean> isAnyHeld = new HashMap<>();
        offsets.forEach((key, queues) -> {
            boolean isHeld = topics.containsKey(topic(key)) && isHolding(key);
            if (!topic(key).equals(RETRY + group(key))) {
                isAnyHeld.merge(group(key), isHeld, Boolean::logicalOr);
                if (isHeld) {
                    result.put(key, queues);
                }
            }
        });
        Set<String> own = new HashSet<>(result.keySet());
        own.removeIf(key -> key.startsWith("%"));
        holding = own;

        for (String key : elsewhere) {
            if (!offsets.containsKey(key) && topics.containsKey(topic(key))) {
                result.put(key, Collections.emptyMap());
            }
        }
        // A remoting group's retries hold, also without an offset, until all its topics are
        // released.
        for (String topic : topics.keySet()) {
            String group = topic.startsWith(RETRY) ? topic.substring(RETRY.length()) : "";
            String key = topic + "@" + group;
            if (isHolding(key) && isAnyHeld.getOrDefault(group, true)) {
                result.put(key, offsets.getOrDefault(key, Collections.emptyMap()));
            }
        }
        return result;
    }

    /** A topic that is created again starts at offset 0. */
    private boolean isObsolete(Map.Entry<String, Long> release, Map<String, Integer> topics) {
        String topic = topic(release.getKey());
        return !topics.containsKey(topic)
                || isDiscard(release.getKey()) && release.getValue() > broker.maxOffset(topic, 0);
    }

    /** Returns false if the group is deleted or released. Applies to POP retries too. */
    boolean isHolding(String key) {
        String group = group(key);
        synchronized (releases) {
            return broker.hasGroup(group)
                    && !isSystemGroup(group)
                    && !releases.offsets.containsKey(origin(group, topic(key)) + "@" + group);
        }
    }

    private void updateReleases(Map<String, Map<Integer, Long>> offsets) {
        long now = clock.getAsLong();
        for (String request : requests.keySet()) {
            boolean isRead = Boolean.TRUE.equals(requests.remove(request));
            String key = origin(group(request), topic(request)) + "@" + group(request);
            usedAt.put(key, now);
            groupRequestAt.put(group(key), now);
            if (isRead && !isDiscard(key)) {
                releases.offsets.remove(key);
            }
        }
        usedAt.keySet().retainAll(offsets.keySet());
        groupRequestAt.values().removeIf(time -> now - time > SILENCE_MS);

        offsets.forEach((key, queues) -> {
            if (key.startsWith(RETRY) || isDiscard(key)) {
                return;
            }
            long sum = sum(queues);
            if (releases.offsets.getOrDefault(key, sum) < sum) {
                releases.offsets.remove(key);
            }
            if (isUnsubscribed(key, now, offsets)
                    || releases.isUpgrade && hasLostMessages(key, queues)) {
                releases.offsets.putIfAbsent(key, sum);
            }
        });
        releases.isUpgrade = false;
    }

    private static boolean isDiscard(String key) {
        return topic(key).equals(DEAD_LETTERS + group(key));
    }

    private boolean isUnsubscribed(String key, long now, Map<String, Map<Integer, Long>> offsets) {
        String group = group(key);
        Set<String> subscribed = broker.subscriptions(group);
        boolean isListed = isListed(group, subscribed);
        if (isListed ? subscribed.contains(topic(key)) : !groupRequestAt.containsKey(group)) {
            usedAt.put(key, now);
        }
        long unused = now - usedAt.computeIfAbsent(key, absent -> now);
        return isListed ? unused > UNSUBSCRIBED_MS : unused > UNUSED_MS && !isStuck(key, offsets);
    }

    /** A group behind a proxy, or one that assigns its own queues, lists no topic. */
    private static boolean isListed(String group, Set<String> subscribed) {
        return subscribed.size() > (subscribed.contains(RETRY + group) ? 1 : 0);
    }

    /** A gRPC consumer with a full cache asks for nothing, and its messages become retries. */
    private boolean isStuck(String key, Map<String, Map<Integer, Long>> offsets) {
        for (String separator : RETRY_SEPARATORS) {
            String retries = RETRY + group(key) + separator + topic(key);
            Map<Integer, Long> queues = offsets.get(retries + "@" + group(key));
            if (queues != null
                    && broker.firstPosition(retries, 0, queues.getOrDefault(0, 0L))
                            != Hold.NOTHING) {
                return true;
            }
        }
        return false;
    }

    private boolean hasLostMessages(String key, Map<Integer, Long> queues) {
        for (Map.Entry<Integer, Long> queue : queues.entrySet()) {
            long offset = Math.max(0, queue.getValue());
            if (broker.firstStored(topic(key), queue.getKey(), offset) > offset) {
                return true;
            }
        }
        return false;
    }

    private static long sum(Map<Integer, Long> queues) {
        long sum = 0;
        for (long offset : queues.values()) {
            sum += offset;
        }
        return sum;
    }

    /** Returns true if a consumer of the group is connected, and reads the topic. */
    boolean isReading(String group, String topic) {
        String key = origin(group, topic) + "@" + group;
        Set<String> subscribed = broker.subscriptions(group);
        if (isListed(group, subscribed)) {
            return subscribed.contains(topic(key));
        }
        synchronized (releases) {
            return requests.containsKey(key)
                    || groupRequestAt.containsKey(group)
                            && usedAt.containsKey(key)
                            && clock.getAsLong() - usedAt.get(key) < SILENCE_MS;
        }
    }

    /**
     * Releases a group until it asks for the topic's messages again, or discards its dead letters.
     * Returns false if this broker does not know the group as a reader of the topic.
     */
    boolean release(String group, String topic) {
        String key = origin(group, topic) + "@" + group;
        Map<Integer, Long> queues = broker.offsets().get(key);
        boolean isOwnTopic = isDiscard(key) || topic.equals(RETRY + group);
        if (!broker.topics().containsKey(topic(key)) || queues == null && !isOwnTopic) {
            return false;
        }
        synchronized (releases) {
            requests.remove(key);
            releases.offsets.put(key, isOwnTopic ? broker.maxOffset(topic, 0) : sum(queues));
            releases.save();
        }
        return true;
    }

    /**
     * Releases all topics of a deleted group. Its offsets usually stay, and RocketMQ creates the
     * group again whenever it looks it up, in 5.5.0 even during the deletion.
     */
    void onDeleted(String group) {
        Map<String, Integer> topics = broker.topics();
        Set<String> keys = new HashSet<>(holding);
        keys.addAll(broker.offsets().keySet());
        keys.add(RETRY + group + "@" + group);
        keys.add(DEAD_LETTERS + group + "@" + group);
        synchronized (releases) {
            for (String key : keys) {
                if (group(key).equals(group) && topics.containsKey(topic(key))) {
                    long sum = 0;
                    for (int queue = 0; queue < topics.get(topic(key)); queue++) {
                        sum += broker.maxOffset(topic(key), queue);
                    }
                    requests.remove(key);
                    releases.offsets.put(key, sum);
                }
            }
            releases.save();
        }
    }

    /** Returns the offset below which a group's dead letters are discarded. */
    long discardedBelow(String group) {
        synchronized (releases) {
            return releases.offsets.getOrDefault(DEAD_LETTERS + group + "@" + group, 0L);
        }
    }
}
