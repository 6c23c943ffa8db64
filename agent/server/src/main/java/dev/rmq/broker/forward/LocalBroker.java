package dev.rmq.broker.forward;

/** What the {@link Forwarder} needs from the broker in its JVM. */
interface LocalBroker {
    /** Returns true while a master that was just elected has too few replicas to accept sends. */
    boolean isAwaitingReplicas();

    /** Stores what the broker has only in memory, so that its successor gets it. */
    void flush();

    /** Ends the waiting long polls, so that consumers send new ones. */
    void endLongPolls();
}
