package dev.rmq.retention;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** The last pulls of broadcast consumers, which store no offsets on a broker. */
final class Broadcasts {
    /** How long a pull holds without its connection. A consumer reconnects within 30 s. */
    static final long RECONNECT_MS = 60_000;

    private final Broker broker;
    private final LongSupplier clock;

    /** By {@code topic@group@address@queue}. Only a scan knows which of these groups broadcast. */
    private final Map<String, Pull> pulls = new ConcurrentHashMap<>();

    private static final class Pull {
        volatile long offset;
        volatile long seenAt;
        boolean isBroadcast;
    }

    Broadcasts(Broker broker, LongSupplier clock) {
        this.broker = broker;
        this.clock = clock;
    }

    void onPull(String key, String address, int queue, long offset) {
        pulls.compute(
                key + "@" + address + "@" + queue,
                (name, previous) -> {
                    Pull pull = previous == null ? new Pull() : previous;
                    pull.offset = offset;
                    pull.seenAt = clock.getAsLong();
                    return pull;
                });
    }

    /** Adds the holds, and returns true if there is any broadcast consumer. */
    boolean addHolds(List<Hold> holds) {
        long now = clock.getAsLong();
        Map<String, Set<String>> addresses = new HashMap<>();
        boolean isAny = false;
        for (Map.Entry<String, Pull> entry : pulls.entrySet()) {
            String[] parts = entry.getKey().split("@");
            Pull pull = entry.getValue();
            if (parts.length == 4 && !Readers.isSystemGroup(parts[1])) {
                Set<String> connected =
                        addresses.computeIfAbsent(parts[1], broker::broadcastAddresses);
                pull.isBroadcast |= !connected.isEmpty();
                Set<String> topics = broker.subscriptions(parts[1]);
                if (connected.contains(parts[2])
                        && (topics.isEmpty() || topics.contains(parts[0]))) {
                    pull.seenAt = now;
                }
            }
            if (!pull.isBroadcast || now - pull.seenAt > RECONNECT_MS) {
                pulls.remove(entry.getKey());
                continue;
            }
            isAny = true;
            long position = broker.firstPosition(parts[0], Integer.parseInt(parts[3]), pull.offset);
            holds.add(new Hold(position, Hold.BROADCAST, parts[1], parts[0]));
        }
        return isAny;
    }
}
