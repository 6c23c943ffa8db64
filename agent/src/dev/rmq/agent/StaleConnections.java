package dev.rmq.agent;

import static dev.rmq.agent.ProxyInternals.read;

import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Closes a proxy's connections to servers that have moved to another IP address.
 *
 * <p>A node that loses power closes nothing, and a proxy keeps such a connection for up to 15
 * minutes. Commits and the heartbeats that transaction checks depend on are one-way requests, so
 * they vanish without an error, and the broker discards those transactions after 15 checks.
 */
final class StaleConnections {
    private static final int INTERVAL_MS = 2000;

    /** A load balancer's name can stop listing an address that still works. */
    private static final int SILENCE_MS = 10_000;

    private static final String[] FACTORIES = {
        "messagingClientAPIFactory", "operationClientAPIFactory", "transactionClientAPIFactory"
    };

    /** The connections of each of the proxy's remoting clients, by host:port. */
    private final List<Map<?, ?>> tables = new ArrayList<>();

    private final Method channelOf;
    private final Method remoteAddress;
    private final Method close;

    StaleConnections(Object messagingProcessor) throws ReflectiveOperationException {
        Object services = read(messagingProcessor, "serviceManager");
        for (String factory : FACTORIES) {
            for (Object client : (Object[]) read(read(services, factory), "clients")) {
                tables.add((Map<?, ?>) read(read(client, "remotingClient"), "channelTables"));
            }
        }
        ClassLoader loader = services.getClass().getClassLoader();
        channelOf = loader.loadClass("io.netty.channel.ChannelFuture").getMethod("channel");
        remoteAddress = channelOf.getReturnType().getMethod("remoteAddress");
        close = channelOf.getReturnType().getMethod("close");
    }

    /** Runs until the thread is interrupted. */
    void watch(Pod pod) {
        try {
            while (true) {
                for (Map<?, ?> table : tables) {
                    for (Map.Entry<?, ?> entry : table.entrySet()) {
                        if (closeIfStale(entry.getKey().toString(), entry.getValue())) {
                            pod.log("closed a connection to a former address of " + entry.getKey());
                        }
                    }
                }
                Thread.sleep(INTERVAL_MS);
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            pod.log("connections to former addresses are no longer closed: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean closeIfStale(String server, Object wrapper)
            throws ReflectiveOperationException {
        if (System.currentTimeMillis() - (Long) read(wrapper, "lastResponseTime") < SILENCE_MS) {
            return false;
        }
        Object channel = channelOf.invoke(read(wrapper, "channelFuture"));
        Object peer = remoteAddress.invoke(channel);
        if (!(peer instanceof InetSocketAddress)
                || !hasMoved(server, ((InetSocketAddress) peer).getAddress())) {
            return false;
        }
        close.invoke(channel);
        return true;
    }

    /** Returns true if the host in {@code host:port} resolves, but not to that IP address. */
    static boolean hasMoved(String server, InetAddress connected) {
        String host = server.substring(0, Math.max(0, server.lastIndexOf(':')));
        try {
            return !Arrays.asList(InetAddress.getAllByName(host)).contains(connected);
        } catch (UnknownHostException e) {
            // DNS may be what has failed, and a new connection could not be made without it.
            return false;
        }
    }
}
