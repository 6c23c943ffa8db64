package dev.rmq.agent.simulation;

import java.util.ArrayDeque;
import java.util.Queue;

/** One direction of a long-lived TCP connection: ordered, and retransmitted with back-off. */
final class TcpStream {
    private final Jvm from;
    private final Jvm to;
    private final int sender;
    private final int receiver;
    private final Queue<Runnable> unsent = new ArrayDeque<>();
    private boolean isStalled;
    private long lastArrival;

    TcpStream(Jvm from, Jvm to) {
        this.from = from;
        this.to = to;
        sender = from.incarnation;
        receiver = to.incarnation;
    }

    void send(Runnable message) {
        if (!isStalled && from.cluster.network.isOpen(from.node, to.node)) {
            deliver(message);
        } else {
            unsent.add(message);
        }
        // Without acknowledgements from the receiver, only the first segment gets through.
        if (!isStalled && !from.reaches(to)) {
            isStalled = true;
            retransmit(Network.RETRANSMIT_MS);
        }
    }

    private void retransmit(int backoff) {
        from.scheduler.after(
                backoff,
                () -> {
                    if (!from.reaches(to)) {
                        retransmit(2 * backoff);
                    } else if (from.incarnation == sender) {
                        isStalled = false;
                        unsent.forEach(this::deliver);
                        unsent.clear();
                    }
                });
    }

    private void deliver(Runnable message) {
        long now = from.scheduler.now;
        lastArrival = Math.max(lastArrival, now + from.cluster.network.latency(from.node, to.node));
        from.scheduler.after(lastArrival - now, () -> to.run(receiver, this, message));
    }
}
