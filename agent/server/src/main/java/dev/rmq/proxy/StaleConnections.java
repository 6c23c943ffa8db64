package dev.rmq.proxy;

import dev.rmq.agent.Background;
import dev.rmq.agent.Pod;
import dev.rmq.install.Installer;
import dev.rmq.install.Internals;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;

import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.proxy.processor.MessagingProcessor;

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
        "proxy.service.ClusterServiceManager#messagingClientAPIFactory",
        "proxy.service.ClusterServiceManager#operationClientAPIFactory",
        "proxy.service.ClusterServiceManager#transactionClientAPIFactory"
    };

    private static final String CLIENTS = "client.impl.mqclient.MQClientAPIFactory#clients";
    private static final String REMOTING = "remoting.netty.NettyRemotingClient";

    /** The connections of each of the proxy's remoting clients, by host:port. */
    private final List<Map<?, ?>> tables = new ArrayList<>();

    private StaleConnections(MessagingProcessor processor) {
        Object services =
                Internals.read(
                        processor, "proxy.processor.DefaultMessagingProcessor#serviceManager");
        for (String factory : FACTORIES) {
            MQClientAPIImpl[] clients = Internals.read(Internals.read(services, factory), CLIENTS);
            for (MQClientAPIImpl client : clients) {
                tables.add(Internals.read(client.getRemotingClient(), REMOTING + "#channelTables"));
            }
        }
    }

    static void install(ProxyParts proxy) {
        StaleConnections connections = new StaleConnections(proxy.processor());
        Background.repeat("rmq-connections", INTERVAL_MS, connections::closeStale);
    }

    private void closeStale() {
        try {
            for (Map<?, ?> table : tables) {
                table.forEach((server, wrapper) -> closeIfStale(server.toString(), wrapper));
            }
        } catch (RuntimeException e) {
            Installer.onFailure("StaleConnections", e);
        }
    }

    private void closeIfStale(String server, Object wrapper) {
        long respondedAt =
                Internals.<Long>read(wrapper, REMOTING + "$ChannelWrapper#lastResponseTime");
        if (System.currentTimeMillis() - respondedAt < SILENCE_MS) {
            return;
        }
        Channel channel =
                Internals.<ChannelFuture>read(wrapper, REMOTING + "$ChannelWrapper#channelFuture")
                        .channel();
        Object peer = channel.remoteAddress();
        if (peer instanceof InetSocketAddress
                && hasMoved(server, ((InetSocketAddress) peer).getAddress())) {
            channel.close();
            Pod.AGENT.log("closed a connection to a former address of " + server);
        }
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
