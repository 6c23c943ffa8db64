package dev.rmq.ports;

import dev.rmq.agent.Background;
import dev.rmq.agent.Pod;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The other Pods' addresses behind some DNS names, such as that of a headless Service.
 *
 * <p>No request waits for a lookup. While DNS is down, the last known addresses apply.
 */
final class Members {

    private static final long REFRESH_MS = 1000;

    /** After this time, a name that fails while others resolve has been deleted. */
    private static final long EXPIRY_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** A blocking lookup. */
    interface Lookup {
        InetAddress[] find(String name) throws UnknownHostException;
    }

    private final List<String> names;
    private final Lookup lookup;
    private final Map<String, List<InetAddress>> addresses = new ConcurrentHashMap<>();
    private final Map<String, Long> resolvedAt = new ConcurrentHashMap<>();

    Members(List<String> names, Lookup lookup) {
        this.names = names;
        this.lookup = lookup;
    }

    /** Returns the members that comma-separated names list, and keeps them up to date. */
    static Members watch(String names) {
        Members members = new Members(Arrays.asList(names.split(",")), InetAddress::getAllByName);
        Background.repeat("rmq-members", REFRESH_MS, () -> members.refresh(System.nanoTime()));
        return members;
    }

    void refresh(long now) {
        for (String name : names) {
            try {
                List<InetAddress> found = new ArrayList<>(Arrays.asList(lookup.find(name)));
                // A mesh's proxy and port forwarding relay strangers from inside this Pod.
                found.removeIf(Pod::hasAddress);
                addresses.put(name, found);
                resolvedAt.put(name, now);
            } catch (UnknownHostException ignored) {
                // Keep the last known addresses.
            }
        }
        if (resolvedAt.containsValue(now)) {
            addresses.keySet().removeIf(name -> now - resolvedAt.get(name) > EXPIRY_NANOS);
        }
    }

    boolean contains(InetAddress address) {
        return addresses.values().stream().anyMatch(known -> known.contains(address));
    }
}
