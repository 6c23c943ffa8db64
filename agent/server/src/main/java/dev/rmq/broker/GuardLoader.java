package dev.rmq.broker;

import dev.rmq.agent.Launcher;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.DefaultTransactionalMessageCheckListener;

/**
 * Calls {@link BrokerRepairs}. RocketMQ finds this class through {@code META-INF/service}, so it is
 * not packed.
 *
 * <p>This extension point receives the broker before replication starts, and transaction checks
 * stay as they are. A {@code messageStorePlugIn} would hide the store's class from RocketMQ, which
 * disables cold-data flow control and breaks the RocksDB store.
 */
public final class GuardLoader extends DefaultTransactionalMessageCheckListener {
    /** Only for the linkage check: the broker must still use this extension point. */
    static final String CALLER =
            "broker.BrokerController#'AbstractTransactionalMessageCheckListener'";

    @Override
    public void setBrokerController(BrokerController broker) {
        super.setBrokerController(broker);
        Launcher.call("dev.rmq.broker.BrokerRepairs", "install", BrokerController.class, broker);
    }
}
