package dev.rmq.broker.replication;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** A master whose confirmations the test completes. */
final class FakeReplication implements Replication {
    final BlockingQueue<CompletableFuture<Boolean>> pending = new LinkedBlockingQueue<>();
    volatile boolean lacksReplicas;
    volatile long epoch = 1;

    @Override
    public boolean isMaster() {
        return true;
    }

    @Override
    public boolean lacksReplicas() {
        return lacksReplicas;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public CompletableFuture<Boolean> confirm(long ofEpoch) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        pending.add(result);
        return result;
    }
}
