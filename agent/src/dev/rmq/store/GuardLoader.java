package dev.rmq.store;

import dev.rmq.agent.ha.Relay;
import dev.rmq.forward.Forwarding;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.DefaultTransactionalMessageCheckListener;

/**
 * The entry point of the replication guard and of forwarding. RocketMQ finds it through {@code
 * META-INF/service}.
 *
 * <p>This extension point receives the broker before replication starts, and transaction checks
 * stay as they are. A {@code messageStorePlugIn} would hide the store's class from RocketMQ, which
 * disables cold-data flow control and breaks the RocksDB store.
 */
public final class GuardLoader extends DefaultTransactionalMessageCheckListener {
    @Override
    public void setBrokerController(BrokerController broker) {
        super.setBrokerController(broker);
        try {
            if (broker.getBrokerConfig().isEnableControllerMode()) {
                ReplicationGuard.install(broker);
                System.out.println("rmq-agent: the replication guard is active");
            }
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            System.out.println("rmq-agent: cannot install the replication guard: " + e);
        }
        try {
            if (Boolean.getBoolean(Relay.PROPERTY)) {
                Forwarding.install(broker);
                System.out.println("rmq-agent: forwarding is enabled");
            }
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            System.out.println("rmq-agent: starting without forwarding: " + e);
        }
    }
}
