package dev.rmq.store;

import dev.rmq.access.ReplicationPort;
import dev.rmq.access.RequestGuard;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.dledger.DLedgerCommitLog;
import org.apache.rocketmq.store.ha.DefaultHAService;
import org.apache.rocketmq.store.ha.HAService;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;

/** Closes the replication or Raft port of a broker that has not started its store yet. */
final class ClosedReplication {
    private ClosedReplication() {}

    /** Exits if that fails, because the port hands out the whole log. */
    static void install(BrokerController broker) {
        try {
            if (ReplicationPort.isClosed()) {
                close(broker);
            }
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            System.out.println("rmq-agent: cannot close the replication port: " + e);
            Runtime.getRuntime().halt(1);
        }
    }

    private static void close(BrokerController broker) throws ReflectiveOperationException {
        CommitLog log = broker.getMessageStore().getCommitLog();
        HAService stock = log.getMessageStore().getHaService();
        if (log instanceof DLedgerCommitLog) {
            RequestGuard.install(((DLedgerCommitLog) log).getdLedgerServer().getRemotingServer());
        }
        if (stock == null || stock instanceof ReplicationPort.Elected) {
            return;
        }

        HAService closed;
        if (stock.getClass() == AutoSwitchHAService.class) {
            closed = new ReplicationPort.Elected();
            ReplicationGuard.field(ReplicasManager.class, "haService")
                    .set(broker.getReplicasManager(), closed);
        } else if (stock.getClass() == DefaultHAService.class) {
            closed = new ReplicationPort.Fixed();
        } else {
            throw new IllegalStateException("the broker uses " + stock.getClass());
        }
        ReplicationGuard.field(DefaultMessageStore.class, "haService")
                .set(log.getMessageStore(), closed);
    }
}
