package dev.rmq.broker.replication;

import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.config.BrokerRole;

import java.util.concurrent.CompletableFuture;

/** Keeps the retries whose write fails, as on a full disk, in a broker without the guard. */
@Since("5.1.0")
final class Unguarded implements Replication {
    private final BrokerController broker;

    private Unguarded(BrokerController broker) {
        this.broker = broker;
    }

    static void install(BrokerController broker) {
        Replication replication = new Unguarded(broker);
        RetryProcessor.install(broker, replication);
        // A later hook replaces the topic of a delayed message.
        broker.getMessageStore()
                .getPutMessageHookList()
                .addAll(0, BackgroundWrites.ofServices(broker, replication));
    }

    @Override
    public boolean isMaster() {
        return broker.getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE;
    }

    @Override
    public boolean lacksReplicas() {
        return false;
    }

    @Override
    public long epoch() {
        return 0;
    }

    @Override
    public CompletableFuture<Boolean> confirm(long epoch) {
        return CompletableFuture.completedFuture(true);
    }
}
