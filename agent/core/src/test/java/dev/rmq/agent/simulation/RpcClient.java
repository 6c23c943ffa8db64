package dev.rmq.agent.simulation;

import dev.rmq.agent.remoting.Response.Outcome;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Requests over pooled TCP connections, with one deadline each.
 *
 * <p>A timeout resets the connection, which stops retransmissions. The server still handles a
 * request that is in transit or in its kernel's queue.
 */
final class RpcClient {
    private static final int SYN_RETRANSMIT_MS = 1000;

    private final Jvm client;

    /** The servers with an idle connection, and the incarnation that accepted it. */
    private final Map<Jvm, Integer> idle = new HashMap<>();

    RpcClient(Jvm client) {
        this.client = client;
    }

    /** {@code handler} runs in the server. {@code done} gets null unless the server responded. */
    <T> void call(
            Jvm server, int timeout, Consumer<Consumer<T>> handler, BiConsumer<Outcome, T> done) {
        Exchange<T> exchange = new Exchange<>(server, timeout, handler, done);
        Integer accepted = idle.remove(server);
        if (accepted != null && accepted == server.incarnation && server.isListening()) {
            exchange.request();
        } else {
            exchange.connect();
        }
    }

    /** Opens a new connection, and sends nothing. */
    void connect(Jvm server, int timeout, Consumer<Outcome> done) {
        new Exchange<Void>(server, timeout, null, (outcome, none) -> done.accept(outcome))
                .connect();
    }

    private final class Exchange<T> {
        private final Scheduler scheduler = client.scheduler;
        private final Network network = client.cluster.network;
        private final int owner = client.incarnation;
        private final Jvm server;
        private final long deadline;
        private final Consumer<Consumer<T>> handler;
        private final BiConsumer<Outcome, T> done;
        private Outcome onTimeout = Outcome.UNREACHABLE;
        private boolean isTimerSet;
        private boolean isHandled;
        private boolean isDone;

        Exchange(
                Jvm server,
                int timeout,
                Consumer<Consumer<T>> handler,
                BiConsumer<Outcome, T> done) {
            this.server = server;
            this.handler = handler;
            this.done = done;
            deadline = scheduler.now + timeout;
        }

        void connect() {
            transmit(
                    client,
                    server,
                    SYN_RETRANSMIT_MS,
                    () -> {
                        boolean isAccepted = server.isListening();
                        transmit(
                                server,
                                client,
                                SYN_RETRANSMIT_MS,
                                () -> {
                                    if (!isAccepted || handler == null) {
                                        finish(
                                                isAccepted ? Outcome.ANSWERED : Outcome.REFUSED,
                                                null);
                                    } else if (!isDone) {
                                        client.run(owner, this, this::request);
                                        setTimer();
                                    }
                                });
                    });
        }

        void request() {
            onTimeout = Outcome.NO_RESPONSE;
            int accepted = server.incarnation;
            transmit(
                    client,
                    server,
                    Network.RETRANSMIT_MS,
                    () -> {
                        if (server.isListening()) {
                            server.run(accepted, this, () -> handler.accept(this::respond));
                        }
                        if (!isHandled) {
                            setTimer();
                        }
                    });
        }

        private void respond(T result) {
            isHandled = true;
            int accepted = server.incarnation;
            transmit(
                    server,
                    client,
                    Network.RETRANSMIT_MS,
                    () -> {
                        if (!isDone) {
                            idle.put(server, accepted);
                            finish(Outcome.ANSWERED, result);
                        }
                    });
        }

        private void transmit(Jvm from, Jvm to, int backoff, Runnable arrival) {
            if (isDone) {
                return;
            }
            boolean isOpen = network.isOpen(from.node, to.node);
            int delay = isOpen ? network.latency(from.node, to.node) : backoff;
            if (!isOpen || scheduler.now + delay >= deadline) {
                setTimer();
            }
            scheduler.after(
                    delay, isOpen ? arrival : () -> transmit(from, to, 2 * backoff, arrival));
        }

        /** Most requests need no timer, which halves the number of events. */
        private void setTimer() {
            if (!isTimerSet) {
                isTimerSet = true;
                scheduler.after(
                        Math.max(0, deadline - scheduler.now), () -> finish(onTimeout, null));
            }
        }

        private void finish(Outcome outcome, T result) {
            if (!isDone) {
                isDone = true;
                client.run(owner, this, () -> done.accept(outcome, result));
            }
        }
    }
}
