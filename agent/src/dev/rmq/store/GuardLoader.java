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
        if (broker.getBrokerConfig().isEnableControllerMode()) {
            report(broker, installGuard(broker));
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

    private static boolean installGuard(BrokerController broker) {
        try {
            ReplicationGuard.install(broker);
            System.out.println("rmq-agent: the replication guard is active");
            return true;
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            System.out.println("rmq-agent: cannot install the replication guard: " + e);
            return false;
        }
    }

    private static void report(BrokerController broker, boolean isInstalled) {
        try {
            GuardStatus.onLoaded(broker.getConfiguration(), isInstalled);
            GuardStatus.export(broker.getBrokerMetricsManager().getBrokerMeter());
        } catch (LinkageError | RuntimeException e) {
            System.out.println("rmq-agent: cannot report the state of the replication guard: " + e);
        }
    }
}
