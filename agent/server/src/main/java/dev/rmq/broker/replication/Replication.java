package dev.rmq.broker.replication;

import java.util.concurrent.CompletableFuture;

/** What the guard's other parts need to know about replication. */
interface Replication {
    boolean isMaster();

    /** Returns true if sends fail, because of a fence or too few in-sync replicas. */
    boolean lacksReplicas();

    /** Returns the epoch of this broker's last role change. */
    long epoch();

    /**
     * Completes with true once the present commit log is as safe as an acknowledged send. Completes
     * with false after {@code slaveTimeout}, or if the broker is not the master of this epoch.
     */
    CompletableFuture<Boolean> confirm(long epoch);
}
