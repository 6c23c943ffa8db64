package dev.rmq.agent;

import static dev.rmq.agent.ProxyInternals.call;
import static dev.rmq.agent.ProxyInternals.load;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Releases the messages that a proxy wrote into a connection which then broke.
 *
 * <p>A stock proxy keeps them invisible while their consumer is registered: for 2 minutes if it has
 * moved to another proxy, and for 3 hours if it has reconnected. An ordered queue delivers nothing
 * meanwhile. Times are monotonic milliseconds.
 */
final class LostResponses {
    /** Clients send a heartbeat or a poll at least every 30 s. */
    static final int SILENCE_MS = 35_000;

    /** TCP delivers a request this much later only if the connection still worked both ways. */
    static final int PROOF_MS = 2000;

    private static final int INTERVAL_MS = 1000;
    private static final long INVISIBLE_MS = 1000;

    /** By the client's address and port. */
    private final Map<Object, Connection> connections = new ConcurrentHashMap<>();

    private Object processor;
    private Method changeInvisibleTime;

    private static final class Connection {
        final Queue<Delivery> unproven = new ConcurrentLinkedQueue<>();
        volatile long lastRequestAt;
    }

    private static final class Delivery {
        long writtenAt;

        /** The arguments of {@code addReceiptHandle}: context, channel, group, ID and handle. */
        Object[] arguments;
    }

    static LostResponses install(Object stockReceiver) throws ReflectiveOperationException {
        LostResponses responses = new LostResponses();
        Object activity = ProxyInternals.read(stockReceiver, "receiveMessageActivity");
        Field ofProcessor = ProxyInternals.field(activity.getClass(), "messagingProcessor");
        Object processor = ofProcessor.get(activity);
        Class<?> context = load("common.ProxyContext");
        Method address = context.getMethod("getRemoteAddress");
        responses.processor = processor;
        responses.changeInvisibleTime = findChangeInvisibleTime(processor);
        ProxyInternals.requireMethod(processor, "removeReceiptHandle", 5);

        GrpcRequests requests = new GrpcRequests();
        Object next = requests.receiver();
        requests.wrap((proxy, method, arguments) -> {
            if (arguments != null && context.isInstance(arguments[0])) {
                responses.onRequest(address.invoke(arguments[0]), EventLoop.now());
            }
            return ProxyInternals.passOn(next, method, arguments);
        });
        ProxyInternals.wrap(
                activity,
                ofProcessor,
                (proxy, method, arguments) -> {
                    if (method.getName().equals("addReceiptHandle")) {
                        Object client = address.invoke(arguments[0]);
                        responses.onWritten(client, arguments, EventLoop.now());
                    }
                    return ProxyInternals.passOn(processor, method, arguments);
                });
        return responses;
    }

    /** Returns the overload with a context, handle, message ID, group, topic and time. */
    private static Method findChangeInvisibleTime(Object processor) throws NoSuchMethodException {
        for (Method method : processor.getClass().getMethods()) {
            if (method.getName().equals("changeInvisibleTime") && method.getParameterCount() == 6) {
                return method;
            }
        }
        throw new NoSuchMethodException("changeInvisibleTime");
    }

    void onRequest(Object client, long now) {
        connections.computeIfAbsent(client, key -> new Connection()).lastRequestAt = now;
    }

    void onWritten(Object client, Object[] arguments, long now) {
        Delivery delivery = new Delivery();
        delivery.writtenAt = now;
        delivery.arguments = arguments;
        // A poll that outlasts the silence gets a new connection, which expires at the next sweep.
        connections.computeIfAbsent(client, key -> new Connection()).unproven.add(delivery);
    }

    /** Forgets the deliveries that have arrived, and passes on those of silent connections. */
    void sweep(long now, Consumer<Object[]> release) {
        for (Map.Entry<Object, Connection> entry : connections.entrySet()) {
            long lastRequestAt = entry.getValue().lastRequestAt;
            Queue<Delivery> unproven = entry.getValue().unproven;
            unproven.removeIf(delivery -> lastRequestAt - delivery.writtenAt >= PROOF_MS);
            if (now - lastRequestAt >= SILENCE_MS) {
                connections.remove(entry.getKey());
                unproven.forEach(delivery -> release.accept(delivery.arguments));
            }
        }
    }

    void watch(Pod pod) {
        try {
            while (true) {
                Thread.sleep(INTERVAL_MS);
                sweep(EventLoop.now(), arguments -> release(arguments, pod));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void release(Object[] added, Pod pod) {
        try {
            Object original = call(added[4], "getOriginalReceiptHandleStr");
            Object kept =
                    call(
                            processor,
                            "removeReceiptHandle",
                            added[0],
                            added[1],
                            added[2],
                            added[3],
                            original);
            // The proxy has no handle for a message that is acknowledged.
            if (kept != null) {
                Object handle =
                        changeInvisibleTime
                                .getParameterTypes()[1]
                                .getMethod("decode", String.class)
                                .invoke(null, call(kept, "getReceiptHandleStr"));
                Object topic = call(kept, "getTopic");
                changeInvisibleTime.invoke(
                        processor, added[0], handle, added[3], added[2], topic, INVISIBLE_MS);
                pod.log("released message " + added[3] + " of a broken connection");
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            pod.log("cannot release message " + added[3] + " of a broken connection: " + e);
        }
    }
}
