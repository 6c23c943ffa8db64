package dev.rmq.broker.forward;

import java.io.IOException;
import java.util.List;

/** What the {@link Forwarder} needs from the broker in its JVM. */
interface LocalBroker {
    /** Returns true while a master that was just elected has too few replicas to accept sends. */
    boolean isAwaitingReplicas();

    /** Publishes that this broker is stopping. */
    void announceStop();

    /** Returns the addresses of the group's other brokers. */
    List<String> peers() throws IOException;

    /** Stores what the broker has only in memory, so that its successor gets it. */
    void flush();

    /** Ends the waiting long polls, so that consumers send new ones. */
    void endLongPolls();
}
