package dev.rmq.ports;

import dev.rmq.agent.Background;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The addresses behind some DNS names, such as that of a headless Service.
 *
 * <p>No request waits for a lookup. While DNS is down, the last known addresses apply.
 */
public final class Members {
    /** The system property with the name that lists a server's peers. It closes the ports. */
    public static final String PROPERTY = "rmq.members";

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

    public static boolean areListed() {
        return System.getProperty(PROPERTY) != null;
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
                addresses.put(name, Arrays.asList(lookup.find(name)));
                resolvedAt.put(name, now);
            } catch (UnknownHostException ignored) {
                // Keep the last known addresses.
            }
        }
        if (resolvedAt.containsValue(now)) {
            addresses.keySet().removeIf(name -> now - resolvedAt.get(name) > EXPIRY_NANOS);
        }
    }

    /** Includes the own Pod. Istio forwards all other clients from 127.0.0.6. */
    boolean contains(InetAddress address) {
        return address.getHostAddress().equals("127.0.0.1")
                || address.getHostAddress().equals("0:0:0:0:0:0:0:1")
                || addresses.values().stream().anyMatch(known -> known.contains(address));
    }
}
