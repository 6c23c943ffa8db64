package dev.rmq.agent.remoting;

import dev.rmq.agent.Pod;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * DNS lookups with a deadline.
 *
 * <p>A failed node can take a DNS server with it. A slow or failed lookup therefore falls back to
 * the last known address. That address is dropped once its name fails while others resolve, because
 * its Pod is then gone, and another Pod can get the address.
 */
final class Resolver {
    /** Longer than the JVM caches an answer, so that a cached one is no proof that DNS works. */
    static final long EXPIRY_MS = 10_000;

    /** How long to wait for a lookup when an earlier result can be used instead. */
    private static final long REFRESH_WAIT_MS = 100;

    /** A blocking lookup. */
    interface Lookup {
        InetAddress find(String host) throws UnknownHostException;
    }

    /** False if only the result of a new lookup may be used. */
    boolean fallsBack = true;

    private final Map<String, InetAddress> known = new ConcurrentHashMap<>();
    private final Map<String, Long> failingSince = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Void>> lookups = new ConcurrentHashMap<>();
    private final Lookup lookup;
    private final Executor executor;
    private final LongSupplier clock;
    private volatile long dnsWorkedAt = Long.MIN_VALUE;

    Resolver(Lookup lookup, Executor executor, LongSupplier clock) {
        this.lookup = lookup;
        this.executor = executor;
        this.clock = clock;
    }

    /** Returns the address of a host, or null if none is known. */
    InetAddress resolve(String host, long timeoutMillis) throws InterruptedException {
        // A lookup cannot be cancelled, so at most one runs per host.
        CompletableFuture<Void> running =
                lookups.compute(
                        host, (name, last) -> last == null || last.isDone() ? start(name) : last);
        boolean hasFallback = fallsBack && known.containsKey(host);
        try {
            long wait = hasFallback ? Math.min(REFRESH_WAIT_MS, timeoutMillis) : timeoutMillis;
            running.get(wait, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return fallsBack ? known.get(host) : null;
        }
        return known.get(host);
    }

    private CompletableFuture<Void> start(String host) {
        return CompletableFuture.runAsync(() -> refresh(host), executor);
    }

    private void refresh(String host) {
        long now = clock.getAsLong();
        try {
            InetAddress address = lookup.find(host);
            known.put(host, address);
            failingSince.remove(host);
            // Literals, host aliases and the Pod's own name resolve without DNS.
            if (host.contains(".svc.") && !Pod.hasAddress(address)) {
                dnsWorkedAt = now;
            }
        } catch (UnknownHostException e) {
            long since = failingSince.computeIfAbsent(host, name -> now);
            if (!fallsBack || dnsWorkedAt >= since + EXPIRY_MS) {
                known.remove(host);
            }
        }
    }
}
