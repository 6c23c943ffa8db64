package dev.rmq.agent.remoting;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * DNS lookups with a deadline.
 *
 * <p>A failed node can take a DNS server with it. A slow or failed lookup therefore falls back to
 * the last known address.
 */
final class Resolver {
    /** How long to wait for a lookup when an earlier result can be used instead. */
    private static final long REFRESH_WAIT_MS = 100;

    /** A blocking lookup. */
    interface Lookup {
        InetAddress find(String host) throws UnknownHostException;
    }

    private final Map<String, InetAddress> known = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Void>> lookups = new ConcurrentHashMap<>();
    private final Lookup lookup;
    private final Executor executor;

    Resolver(Lookup lookup, Executor executor) {
        this.lookup = lookup;
        this.executor = executor;
    }

    /** Returns the address of a host, or null if it has never resolved. */
    InetAddress resolve(String host, long timeoutMillis) throws InterruptedException {
        // A lookup cannot be cancelled, so at most one runs per host.
        CompletableFuture<Void> running =
                lookups.compute(
                        host, (name, last) -> last == null || last.isDone() ? start(name) : last);
        long wait =
                known.containsKey(host) ? Math.min(REFRESH_WAIT_MS, timeoutMillis) : timeoutMillis;
        try {
            running.get(wait, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException ignored) {
            // Fall back to the last known address.
        }
        return known.get(host);
    }

    private CompletableFuture<Void> start(String host) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        known.put(host, lookup.find(host));
                    } catch (UnknownHostException ignored) {
                        // Keep the last known address.
                    }
                },
                executor);
    }
}
