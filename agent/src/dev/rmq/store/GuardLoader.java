package dev.rmq.store;

import dev.rmq.access.Members;
import dev.rmq.agent.Launcher;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.DefaultTransactionalMessageCheckListener;

import java.io.IOException;

/**
 * Installs {@link BrokerParts}. RocketMQ finds this class through {@code META-INF/service}.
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
            Launcher.loadWithServerClasses("dev.rmq.store.BrokerParts")
                    .getMethod("install", BrokerController.class)
                    .invoke(null, broker);
        } catch (IOException | ReflectiveOperationException | LinkageError e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            System.out.println("rmq-agent: cannot install its parts in the broker: " + cause);
            // With ACL, the replication port could be open.
            if (System.getProperty(Members.PROPERTY) != null) {
                Runtime.getRuntime().halt(1);
            }
        }
    }
}
