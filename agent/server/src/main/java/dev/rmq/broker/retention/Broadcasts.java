package dev.rmq.broker.retention;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The last pulls of broadcast consumers, which store no offsets on a broker. */
final class Broadcasts {
    /** How long a pull holds without its connection. A consumer reconnects within 30 s. */
    static final long RECONNECT_MS = 60_000;

    private final Broker broker;
    private final Function<String, Set<String>> addresses;
    private final LongSupplier clock;

    /** By {@code topic@group@address@queue}. */
    private final Map<String, Pull> pulls = new ConcurrentHashMap<>();

    private static final class Pull {
        volatile long offset;
        volatile long seenAt;
    }

    /** {@code addresses} returns the connected broadcast consumers of a group. */
    Broadcasts(Broker broker, Function<String, Set<String>> addresses, LongSupplier clock) {
        this.broker = broker;
        this.addresses = addresses;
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

    /** Forgets the consumers that have disconnected, or that have left a topic. */
    void forgetOld() {
        long now = clock.getAsLong();
        Map<String, Set<String>> connected = new HashMap<>();
        pulls.entrySet()
                .removeIf(entry -> {
                    String[] parts = entry.getKey().split("@");
                    if (parts.length != 4) {
                        return true;
                    }
                    Set<String> topics = broker.subscriptions(parts[1]);
                    if (connected.computeIfAbsent(parts[1], addresses).contains(parts[2])
                            && (topics.isEmpty() || topics.contains(parts[0]))) {
                        entry.getValue().seenAt = now;
                    }
                    return now - entry.getValue().seenAt > RECONNECT_MS;
                });
    }

    /** Adds the holds of the groups that {@code canHold} accepts. Returns true if there is any. */
    boolean addHolds(List<Hold> holds, Predicate<String> canHold) {
        int before = holds.size();
        pulls.forEach((name, pull) -> {
            String[] parts = name.split("@");
            if (parts.length == 4 && canHold.test(parts[1])) {
                int queue = Integer.parseInt(parts[3]);
                long position = broker.firstPosition(parts[0], queue, pull.offset);
                holds.add(new Hold(position, Hold.BROADCAST, parts[1], parts[0]));
            }
        });
        return holds.size() > before;
    }
}
