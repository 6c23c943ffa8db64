package dev.rmq.ports;

import dev.rmq.broker.BrokerRepairs;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.dledger.DLedgerCommitLog;
import org.apache.rocketmq.store.ha.DefaultHAService;
import org.apache.rocketmq.store.ha.HAService;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;

import java.util.function.Consumer;

/** Closes the replication or Raft port of a broker that has not started its store yet. */
@Since("5.3.0")
final class ClosedReplication {
    /** The config key with the last source that was denied, for `rmq status`. */
    private static final String DENIED_KEY = "rmqDeniedReplica";

    private ClosedReplication() {}

    static void install(BrokerController broker) {
        Consumer<String> onDenial = source -> BrokerRepairs.publish(broker, DENIED_KEY, source);
        onDenial.accept("");
        ReplicationPort.reportTo(onDenial);
        CommitLog log = broker.getMessageStore().getCommitLog();
        HAService stock = log.getMessageStore().getHaService();
        if (log instanceof DLedgerCommitLog) {
            RequestGuard.install(((DLedgerCommitLog) log).getdLedgerServer().getRemotingServer())
                            .denials
                            .listener =
                    onDenial;
        }
        if (stock == null || stock instanceof ReplicationPort.Elected) {
            return;
        }

        HAService closed;
        if (stock.getClass() == AutoSwitchHAService.class) {
            closed = new ReplicationPort.Elected();
            Internals.write(
                    broker.getReplicasManager(),
                    "broker.controller.ReplicasManager#haService",
                    closed);
        } else if (stock.getClass() == DefaultHAService.class) {
            closed = new ReplicationPort.Fixed();
        } else {
            throw new IllegalStateException("the broker uses " + stock.getClass());
        }
        Internals.write(log.getMessageStore(), "store.DefaultMessageStore#haService", closed);
    }
}
