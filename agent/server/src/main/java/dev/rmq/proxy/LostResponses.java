package dev.rmq.proxy;

import dev.rmq.agent.Background;
import dev.rmq.agent.EventLoop;
import dev.rmq.agent.Pod;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import io.netty.channel.Channel;

import org.apache.rocketmq.common.consumer.ReceiptHandle;
import org.apache.rocketmq.proxy.common.MessageReceiptHandle;
import org.apache.rocketmq.proxy.common.ProxyContext;
import org.apache.rocketmq.proxy.processor.MessagingProcessor;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Releases the messages that a proxy wrote into a connection which then broke.
 *
 * <p>A stock proxy keeps them invisible while their consumer is registered: for 2 minutes if it has
 * moved to another proxy, and for 3 hours if it has reconnected. An ordered queue delivers nothing
 * meanwhile. Times are monotonic milliseconds.
 */
@Since("5.2.0")
final class LostResponses {
    /** Clients send a heartbeat or a poll at least every 30 s. */
    static final int SILENCE_MS = 35_000;

    /** TCP delivers a request this much later only if the connection still worked both ways. */
    static final int PROOF_MS = 2000;

    private static final int INTERVAL_MS = 1000;
    private static final long INVISIBLE_MS = 1000;

    /** By the client's address and port. */
    private final Map<Object, Connection> connections = new ConcurrentHashMap<>();

    private static final class Connection {
        final Queue<Delivery> unproven = new ConcurrentLinkedQueue<>();
        volatile long lastRequestAt;
    }

    private static final class Delivery {
        long writtenAt;

        Runnable release;
    }

    static void install(ProxyParts proxy) {
        LostResponses responses = new LostResponses();
        GrpcRequests.filter((context, request) -> {
            if (context instanceof ProxyContext) {
                responses.onRequest(((ProxyContext) context).getRemoteAddress(), EventLoop.now());
            }
            return null;
        });
        MessagingProcessor processor = proxy.processor();
        Internals.intercept(
                GrpcRequests.part(GrpcRequests.RECEIVERS + "receiveMessageActivity"),
                GrpcRequests.ACTIVITY + "messagingProcessor",
                (wrapper, method, arguments) -> {
                    if (Internals.is(
                            method, "proxy.processor.MessagingProcessor#addReceiptHandle(5)")) {
                        responses.onWritten(
                                ((ProxyContext) arguments[0]).getRemoteAddress(),
                                () -> release(processor, arguments),
                                EventLoop.now());
                    }
                    return Internals.passOn(processor, method, arguments);
                });
        Background.repeat("rmq-responses", INTERVAL_MS, () -> responses.sweep(EventLoop.now()));
    }

    void onRequest(Object client, long now) {
        connections.computeIfAbsent(client, key -> new Connection()).lastRequestAt = now;
    }

    void onWritten(Object client, Runnable release, long now) {
        Delivery delivery = new Delivery();
        delivery.writtenAt = now;
        delivery.release = release;
        // A poll that outlasts the silence gets a new connection, which expires at the next sweep.
        connections.computeIfAbsent(client, key -> new Connection()).unproven.add(delivery);
    }

    /** Forgets the deliveries that have arrived, and releases those of silent connections. */
    void sweep(long now) {
        for (Map.Entry<Object, Connection> entry : connections.entrySet()) {
            long lastRequestAt = entry.getValue().lastRequestAt;
            Queue<Delivery> unproven = entry.getValue().unproven;
            unproven.removeIf(delivery -> lastRequestAt - delivery.writtenAt >= PROOF_MS);
            if (now - lastRequestAt >= SILENCE_MS) {
                connections.remove(entry.getKey());
                unproven.forEach(delivery -> delivery.release.run());
            }
        }
    }

    /** Takes the arguments of {@code addReceiptHandle}. */
    private static void release(MessagingProcessor processor, Object[] added) {
        ProxyContext context = (ProxyContext) added[0];
        String group = (String) added[2];
        String id = (String) added[3];
        try {
            String original = ((MessageReceiptHandle) added[4]).getOriginalReceiptHandleStr();
            MessageReceiptHandle kept =
                    processor.removeReceiptHandle(context, (Channel) added[1], group, id, original);
            // The proxy has no handle for a message that is acknowledged.
            if (kept != null) {
                ReceiptHandle handle = ReceiptHandle.decode(kept.getReceiptHandleStr());
                processor.changeInvisibleTime(
                        context, handle, id, group, kept.getTopic(), INVISIBLE_MS);
                Pod.AGENT.log("released message " + id + " of a broken connection");
            }
        } catch (RuntimeException e) {
            Pod.AGENT.log("cannot release message " + id + " of a broken connection: " + e);
        }
    }
}
