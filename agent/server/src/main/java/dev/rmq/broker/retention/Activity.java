package dev.rmq.broker.retention;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** What the requests and heartbeats of consumers tell a broker. A key is {@code topic@group}. */
final class Activity {
    /** A group behind a proxy counts as connected for this long after a request. */
    static final long SILENCE_MS = 60_000;

    /** A proxy sends each heartbeat of a consumer to only one of the broker groups. */
    private static final long HEARTBEAT_MS = 600_000;

    private static final long NEVER = Long.MIN_VALUE / 2;

    final Broadcasts broadcasts;

    private final Broker broker;
    private final LongSupplier clock;
    private final Map<String, Use> uses = new ConcurrentHashMap<>();
    private final Map<String, Long> groupRequestAt = new ConcurrentHashMap<>();

    /** The last heartbeats of broadcast consumers, by {@code group@address}. */
    private final Map<String, Long> broadcasters = new ConcurrentHashMap<>();

    /** The last heartbeats that proxies have passed on, by {@code group@host}. */
    private final Map<String, Long> proxied = new ConcurrentHashMap<>();

    /** The same for broadcast consumers, by group. */
    private final Map<String, Long> proxiedBroadcasts = new ConcurrentHashMap<>();

    /** The last heartbeat of any broadcast consumer, by group. */
    private final Map<String, Long> broadcastAt = new ConcurrentHashMap<>();

    private static final class Use {
        volatile long at = NEVER;

        /** The last request that also returns POP retries, and the last one that does not. */
        volatile long popAt = NEVER;

        volatile long pullAt = NEVER;
        volatile boolean isRead;

        /** The offsets of the first and the last pull of each queue. */
        final Map<Integer, long[]> pulls = new ConcurrentHashMap<>();
    }

    Activity(Broker broker, LongSupplier clock) {
        this.broker = broker;
        this.clock = clock;
        broadcasts = new Broadcasts(broker, this::broadcastAddresses, clock);
    }

    /** RocketMQ keeps only the model of a group's last heartbeat. */
    void onHeartbeat(String group, String address, boolean isBroadcast) {
        if (isBroadcast) {
            broadcasters.put(group + "@" + address, clock.getAsLong());
            broadcastAt.put(group, clock.getAsLong());
        } else {
            broadcasters.remove(group + "@" + address);
        }
    }

    void onProxiedHeartbeat(String group, String host, boolean isBroadcast) {
        if (isBroadcast) {
            proxiedBroadcasts.put(group, clock.getAsLong());
            broadcastAt.put(group, clock.getAsLong());
        } else {
            proxied.put(group + "@" + host, clock.getAsLong());
        }
    }

    /** Records a commit or an acknowledgement. */
    void onRequest(String topic, String group) {
        use(topic, group);
    }

    void onPop(String topic, String group, boolean isOrdered) {
        Use use = use(topic, group);
        use.isRead = true;
        if (isOrdered) {
            use.pullAt = use.at;
        } else {
            use.popAt = use.at;
        }
    }

    /** Returns false for a broadcast consumer, whose pulls say nothing about the stored offsets. */
    boolean onPull(String topic, String group, String address, int queue, long offset) {
        if (!broadcasters.isEmpty() && broadcasters.containsKey(group + "@" + address)) {
            broadcasts.onPull(topic + "@" + group, address, queue, offset);
            return false;
        }
        Use use = use(topic, group);
        use.isRead = true;
        use.pullAt = use.at;
        use.pulls.computeIfAbsent(queue, first -> new long[] {offset, offset})[1] = offset;
        return true;
    }

    private Use use(String topic, String group) {
        Use use =
                uses.computeIfAbsent(Readers.origin(group, topic) + "@" + group, key -> new Use());
        use.at = clock.getAsLong();
        groupRequestAt.put(group, use.at);
        return use;
    }

    private Use find(String key) {
        Use use = uses.get(key);
        return use == null ? new Use() : use;
    }

    void forgetOld() {
        long now = clock.getAsLong();
        uses.values().removeIf(use -> now - use.at > HEARTBEAT_MS);
        groupRequestAt.values().removeIf(time -> !isRecent(time));
        broadcasters.values().removeIf(time -> now - time > HEARTBEAT_MS);
        proxied.values().removeIf(time -> now - time > HEARTBEAT_MS);
        proxiedBroadcasts.values().removeIf(time -> now - time > 2 * SILENCE_MS);
        broadcastAt.values().removeIf(time -> now - time > 2 * HEARTBEAT_MS);
        broadcasts.forgetOld();
    }

    /** A new master must not take the reads of its earlier term for new ones. */
    void forgetReads() {
        uses.clear();
    }

    /** Returns true if the key's messages were requested since the last call. */
    boolean takeRead(String key) {
        Use use = find(key);
        boolean isRead = use.isRead;
        use.isRead = false;
        return isRead;
    }

    long usedAt(String key) {
        return find(key).at;
    }

    private boolean isRecent(long time) {
        return clock.getAsLong() - time < SILENCE_MS;
    }

    boolean isUsed(String key) {
        return isRecent(usedAt(key));
    }

    boolean readsPopRetries(String key) {
        return isRecent(find(key).popAt);
    }

    /** Returns true if a key is read, but only by requests that return no POP retries. */
    boolean skipsPopRetries(String key) {
        return isRecent(find(key).pullAt) && !readsPopRetries(key);
    }

    /** Returns the offset of the first or the last pull of a queue, or -1. */
    long pulled(String key, int queue, boolean isLast) {
        long[] offsets = find(key).pulls.get(queue);
        return offsets == null ? -1 : offsets[isLast ? 1 : 0];
    }

    boolean hasRecentRequest(String group) {
        return isRecent(groupRequestAt.getOrDefault(group, NEVER));
    }

    /** Returns true if a group has a consumer that uses its stored offsets. */
    boolean isConnected(String group) {
        return hasRecentRequest(group)
                || broker.addresses(group).size() > broadcastAddresses(group).size();
    }

    boolean hasBroadcast(String group) {
        return proxiedBroadcasts.containsKey(group) || !broadcastAddresses(group).isEmpty();
    }

    /** RocketMQ keeps the subscriptions in a consumer's pulls for ten minutes. */
    boolean hadBroadcast(String group) {
        return broadcastAt.containsKey(group);
    }

    private Set<String> broadcastAddresses(String group) {
        Set<String> addresses = new HashSet<>();
        if (!broadcasters.isEmpty()) {
            addresses.addAll(broker.addresses(group));
            addresses.removeIf(address -> !broadcasters.containsKey(group + "@" + address));
        }
        return addresses;
    }

    /**
     * Returns true if a consumer of the group is connected from {@code host}, or through a proxy
     * from {@code origin}. A proxy sends no heartbeat in a group's name, so it is never that host.
     */
    boolean runsOn(String group, String host, String origin) {
        for (String address : broker.addresses(group)) {
            if (host(address).equals(host) && !broadcasters.containsKey(group + "@" + address)) {
                return true;
            }
        }
        return proxied.containsKey(group + "@" + origin);
    }

    static String host(String address) {
        return address.substring(0, Math.max(0, address.lastIndexOf(':')));
    }
}
