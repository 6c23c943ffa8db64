package dev.rmq.broker.retention;

import dev.rmq.agent.json.Json;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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

    /** The keys that the masters of other broker groups report. */
    volatile Set<String> elsewhere = Collections.emptySet();

    /** The keys that hold the log, as of the last scan. */
    volatile Set<String> holding = Collections.emptySet();

    private final Broker broker;
    private final Releases releases;
    private final Activity activity;
    private final Groups groups;
    private final LongSupplier clock;

    /** When each key was last used, or when nothing was known about its use. */
    private final Map<String, Long> usedAt = new HashMap<>();

    /** The keys that a full broker releases, with the cause. */
    private final Map<String, String> lapsed = new HashMap<>();

    Readers(
            Broker broker,
            Releases releases,
            Activity activity,
            Groups groups,
            LongSupplier clock) {
        this.broker = broker;
        this.releases = releases;
        this.activity = activity;
        this.groups = groups;
        this.clock = clock;
        activity.forgetReads();
    }

    static String topic(String key) {
        return key.substring(0, key.indexOf('@'));
    }

    static String group(String key) {
        return key.substring(key.indexOf('@') + 1);
    }

    /** Returns the topic whose POP retries are in {@code topic}, or else {@code topic}. */
    static String origin(String group, String topic) {
        if (!topic.startsWith(RETRY)) {
            return topic;
        }
        int length = RETRY.length() + group.length() + 1;
        boolean isRetry = topic.startsWith(group, RETRY.length()) && topic.length() > length;
        return isRetry ? topic.substring(length) : topic;
    }

    /** Returns the stored offsets of the applications' groups. */
    Map<String, Map<Integer, Long>> offsets() {
        Map<String, Map<Integer, Long>> offsets = broker.offsets();
        // Offsets of broadcast consumers behind a proxy have a third part.
        offsets.keySet()
                .removeIf(key -> key.split("@").length != 2 || GroupRules.isSystem(group(key)));
        return offsets;
    }

    /** Returns the offsets of the keys that hold the log. A queue can lack its offset. */
    Map<String, Map<Integer, Long>> scan(Map<String, Integer> topics) {
        Map<String, Map<Integer, Long>> offsets = offsets();
        synchronized (releases) {
            releases.offsets.entrySet().removeIf(release -> hasEnded(release, topics, offsets));
            releases.abandoned.entrySet().removeIf(mark -> hasEnded(mark, topics, offsets));
            recordNewTransients(offsets);
            findLapsed(offsets);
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
            if (!offsets.containsKey(key)
                    && topics.containsKey(topic(key))
                    && canHold(group(key))) {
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

    /** A release ends when its group reads again. A topic that is created again starts at 0. */
    private boolean hasEnded(
            Map.Entry<String, Long> release,
            Map<String, Integer> topics,
            Map<String, Map<Integer, Long>> offsets) {
        String key = release.getKey();
        if (!topics.containsKey(topic(key))) {
            return true;
        }
        if (isDiscard(key)) {
            return release.getValue() > broker.maxOffset(topic(key), 0);
        }
        boolean hasAdvanced =
                offsets.containsKey(key) && release.getValue() < sum(offsets.get(key));
        return activity.takeRead(key) || hasAdvanced;
    }

    boolean canHold(String group) {
        return groups.rules.canHold(group);
    }

    boolean isTransient(String group) {
        return groups.rules.isTransient(group);
    }

    /** Returns false if the group is deleted, transient or released. Applies to POP retries too. */
    boolean isHolding(String key) {
        return canHold(group(key)) && isUnreleased(key);
    }

    private boolean isUnreleased(String key) {
        String group = group(key);
        synchronized (releases) {
            return broker.hasGroup(group)
                    && !releases.offsets.containsKey(origin(group, topic(key)) + "@" + group);
        }
    }

    private void recordNewTransients(Map<String, Map<Integer, Long>> offsets) {
        GroupRules rules = groups.rules;
        if (rules.text.equals(releases.rules)) {
            return;
        }
        GroupRules previous = new GroupRules(releases.rules);
        for (String key : new TreeSet<>(offsets.keySet())) {
            String group = group(key);
            if (rules.isTransient(group) && previous.canHold(group) && isUnreleased(key)) {
                recordIfUnread(key, unread(key, offsets), "transient");
            }
        }
        releases.rules = rules.text;
    }

    private void recordIfUnread(String key, long messages, String cause) {
        if (messages > 0 || !key.startsWith("%")) {
            releases.record(group(key), topic(key), messages, cause);
        }
    }

    private void findLapsed(Map<String, Map<Integer, Long>> offsets) {
        usedAt.keySet().retainAll(offsets.keySet());
        lapsed.clear();
        offsets.forEach((key, queues) -> {
            if (key.startsWith(RETRY) || isDiscard(key)) {
                return;
            }
            if (releases.isUpgrade && hasLostMessages(key, queues)) {
                releases.abandoned.put(key, sum(queues));
            }
            if (releases.abandoned.containsKey(key)) {
                lapsed.put(key, "abandoned");
            } else if (isUnsubscribed(key, offsets)) {
                lapsed.put(key, "unsubscribed");
            }
        });
        releases.isUpgrade = false;
    }

    private static boolean isDiscard(String key) {
        return topic(key).equals(DEAD_LETTERS + group(key));
    }

    private boolean isUnsubscribed(String key, Map<String, Map<Integer, Long>> offsets) {
        long now = clock.getAsLong();
        String group = group(key);
        Set<String> subscribed = broker.subscriptions(group);
        boolean isListed = isListed(group, subscribed);
        // The subscriptions of a broadcast consumer say nothing about the group's other consumers.
        boolean isUnused =
                !activity.hasBroadcast(group)
                        && (isListed
                                ? !subscribed.contains(topic(key))
                                : activity.hasRecentRequest(group));
        long since = usedAt.getOrDefault(key, now);
        since = isUnused ? Math.max(since, activity.usedAt(key)) : now;
        usedAt.put(key, since);
        return isListed
                ? now - since > UNSUBSCRIBED_MS
                : now - since > UNUSED_MS && unreadPopRetries(key, offsets) == 0;
    }

    /** A group behind a proxy, or one that assigns its own queues, lists no topic. */
    private static boolean isListed(String group, Set<String> subscribed) {
        return subscribed.size() > (subscribed.contains(RETRY + group) ? 1 : 0);
    }

    /** A gRPC consumer with a full cache asks for nothing, and its messages become retries. */
    private long unreadPopRetries(String key, Map<String, Map<Integer, Long>> offsets) {
        long count = 0;
        for (String separator : RETRY_SEPARATORS) {
            String retries = RETRY + group(key) + separator + topic(key);
            count += unread(retries + "@" + group(key), offsets);
        }
        return count;
    }

    /** Returns the number of stored messages from a key's offsets on. */
    long unread(String key, Map<String, Map<Integer, Long>> offsets) {
        Map<Integer, Long> queues = offsets.getOrDefault(key, Collections.emptyMap());
        // Retries are read from their beginning.
        long count = key.startsWith(RETRY) && queues.isEmpty() ? broker.count(topic(key), 0, 0) : 0;
        for (Map.Entry<Integer, Long> queue : queues.entrySet()) {
            count += broker.count(topic(key), queue.getKey(), queue.getValue());
        }
        return count;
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
        boolean isListed = isListed(group, subscribed) && !activity.hasBroadcast(group);
        return isListed ? subscribed.contains(topic(key)) : activity.isUsed(key);
    }

    /** Releases the lapsed keys behind a hold. Returns false if it has none. */
    boolean releaseLapsed(Hold hold) {
        String group = hold.group;
        String key = origin(group, hold.topic) + "@" + group;
        Set<String> keys = new TreeSet<>(Collections.singleton(key));
        if (hold.topic.equals(RETRY + group)) {
            keys = new TreeSet<>(holding);
            keys.removeIf(other -> !group(other).equals(group));
        }
        if (keys.isEmpty() || !lapsed.keySet().containsAll(keys) || !isHolding(key)) {
            return false;
        }
        Map<String, Map<Integer, Long>> offsets = offsets();
        keys.forEach(each -> release(each, offsets, lapsed.get(each)));
        return true;
    }

    /**
     * Releases a key that has offsets, with its retries, until its messages are requested again.
     */
    Json release(String key, Map<String, Map<Integer, Long>> offsets, String cause) {
        String group = group(key);
        synchronized (releases) {
            activity.takeRead(key);
            releases.abandoned.remove(key);
            releases.offsets.put(key, sum(offsets.get(key)));
            long messages = unread(key, offsets) + unreadPopRetries(key, offsets);
            boolean isLast = true;
            for (String other : holding) {
                isLast &= !group(other).equals(group) || !isHolding(other);
            }
            messages += isLast ? unread(RETRY + group + "@" + group, offsets) : 0;
            return releases.record(group, topic(key), messages, cause);
        }
    }

    /**
     * Releases all topics of a group that is about to be deleted. Its offsets usually stay, and
     * with {@code autoCreateSubscriptionGroup}, RocketMQ creates it again whenever it looks it up.
     */
    void onDeleted(String group) {
        Map<String, Integer> topics = broker.topics();
        Map<String, Map<Integer, Long>> offsets = offsets();
        Set<String> keys = new TreeSet<>(offsets.keySet());
        keys.add(RETRY + group + "@" + group);
        keys.add(DEAD_LETTERS + group + "@" + group);
        keys.removeIf(key -> !group(key).equals(group) || !topics.containsKey(topic(key)));
        synchronized (releases) {
            for (String key : keys) {
                if (isDiscard(key) && canHold(group) && broker.hasGroup(group)) {
                    recordIfUnread(
                            key, broker.count(topic(key), 0, discardedBelow(group)), "deleted");
                } else if (isHolding(key)) {
                    recordIfUnread(key, unread(key, offsets), "deleted");
                }
            }
            for (String key : keys) {
                long sum = 0;
                for (int queue = 0; queue < topics.get(topic(key)); queue++) {
                    sum += broker.maxOffset(topic(key), queue);
                }
                activity.takeRead(key);
                releases.offsets.put(key, sum);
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
