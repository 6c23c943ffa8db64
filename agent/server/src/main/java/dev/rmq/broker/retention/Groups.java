package dev.rmq.broker.retention;

import dev.rmq.agent.Pod;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Creates the consumer groups that need no declaration, and removes the unused transient ones.
 *
 * <p>Any other group is an operator's decision, because it can hold the log.
 */
final class Groups {
    /** A group without a consumer for this long is recorded as idle. */
    static final long IDLE_MS = 600_000;

    static final long REMOVAL_MS = 7 * 86_400_000L;

    /** A rejected group is reported for this long, and then logged again. */
    private static final long REJECTED_MS = 600_000;

    /** The name of a group's retry topic must fit into 127 bytes. */
    private static final Pattern NAME = Pattern.compile("[%|\\w-]{1,120}");

    volatile GroupRules rules = new GroupRules("");

    private final Broker broker;
    private final Activity activity;
    private final Releases releases;
    private final LongSupplier clock;

    /** The groups that the masters of other broker groups have. */
    private volatile Set<String> elsewhere = Collections.emptySet();

    /**
     * A group is deleted on one broker group after the other, and must not return from the rest.
     */
    private final Set<String> deleted = ConcurrentHashMap.newKeySet();

    /** When each rejected group was logged. */
    private final Map<String, Long> rejected = new TreeMap<>();

    private final Map<String, Long> seenAt = new HashMap<>();

    Groups(Broker broker, Activity activity, Releases releases, LongSupplier clock) {
        this.broker = broker;
        this.activity = activity;
        this.releases = releases;
        this.clock = clock;
    }

    void onPeers(Set<String> groups) {
        elsewhere = groups;
        deleted.retainAll(groups);
    }

    void onDeleted(String group) {
        deleted.add(group);
    }

    /** Returns true if a group exists, after creating it if it may be created on first use. */
    boolean admit(String group) {
        if (broker.hasGroup(group)) {
            return true;
        }
        boolean isKnown = elsewhere.contains(group) && !deleted.contains(group);
        if (!isKnown && rules.canHold(group) || !NAME.matcher(group).matches()) {
            return false;
        }
        broker.createGroup(group);
        return true;
    }

    /** Tells the operator that a consumer has used a group that does not exist. */
    synchronized void onRejected(String group) {
        if (NAME.matcher(group).matches()
                && rejected().size() < Report.MAX_ITEMS
                && rejected.putIfAbsent(group, releases.now()) == null) {
            Pod.AGENT.log(
                    "consumer group %1$s does not exist. Add `- name: %1$s` to `groups` in"
                            + " the values, or `- %1$s` to `transientGroups` if it needs no"
                            + " backlog",
                    group);
        }
    }

    synchronized Map<String, Long> rejected() {
        rejected.entrySet()
                .removeIf(group ->
                        broker.hasGroup(group.getKey())
                                || releases.now() - group.getValue() > REJECTED_MS);
        return new TreeMap<>(rejected);
    }

    /** Records which groups have no consumer, and removes one that is transient and long unused. */
    void update(Set<String> holdingKeys) {
        Set<String> watched = new HashSet<>(broker.groups());
        watched.removeIf(group -> GroupRules.isSystem(group) || !rules.isTransient(group));
        holdingKeys.forEach(key -> watched.add(Readers.group(key)));
        seenAt.keySet().retainAll(watched);

        long now = clock.getAsLong();
        String unused = null;
        synchronized (releases) {
            releases.idleSince.keySet().retainAll(watched);
            for (String group : watched) {
                boolean isTransient = rules.isTransient(group);
                if (activity.isConnected(group) || isTransient && activity.hasBroadcast(group)) {
                    seenAt.put(group, now);
                    releases.idleSince.remove(group);
                } else if (now - seenAt.computeIfAbsent(group, first -> now) >= IDLE_MS) {
                    long since = releases.now() - (now - seenAt.get(group));
                    since = releases.idleSince.merge(group, since, (first, later) -> first);
                    unused = isTransient && releases.now() - since >= REMOVAL_MS ? group : unused;
                }
            }
        }
        if (unused != null) {
            Pod.AGENT.log("removing the transient consumer group " + unused + ", which is unused");
            broker.removeGroup(unused);
        }
    }
}
