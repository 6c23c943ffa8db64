package dev.rmq.store;

import dev.rmq.agent.ha.Relay;
import dev.rmq.agent.remoting.Client;
import dev.rmq.forward.Forwarding;
import dev.rmq.retention.OldRetries;
import dev.rmq.retention.QueueGaps;
import dev.rmq.retention.Retention;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.store.config.BrokerRole;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;

/** The agent's parts that use a broker's classes, such as the replication guard. */
public final class BrokerParts {
    private BrokerParts() {}

    /** The broker starts without a part that fails, and the log says so. */
    public static void install(BrokerController broker) {
        boolean isVersion5 = isVersion5();
        if (isVersion5) {
            installVersion5(broker);
        }
        try {
            if (broker.getMessageStoreConfig().isEnableDLegerCommitLog()) {
                QueueGaps.install(broker);
            }
        } catch (LinkageError | RuntimeException e) {
            reportMissing("the repair of a lagging follower's queues", e);
        }
        try {
            Retention.install(broker, isVersion5);
        } catch (IOException | GeneralSecurityException | LinkageError | RuntimeException e) {
            reportMissing("the cleaner, so no message is ever deleted", e);
        }
    }

    static boolean isVersion5() {
        return !MQVersion.getVersionDesc(MQVersion.CURRENT_VERSION).startsWith("V4");
    }

    private static void installVersion5(BrokerController broker) {
        try {
            StoreRepair.flushAfterKill(broker.getMessageStoreConfig().getStorePathRootDir());
        } catch (IOException | LinkageError | RuntimeException e) {
            reportMissing("a flush of the recovered files", e);
        }
        boolean hasGuard = false;
        if (broker.getBrokerConfig().isEnableControllerMode()) {
            hasGuard = installGuard(broker);
            report(broker, hasGuard);
        } else if (broker.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE
                && !broker.getMessageStoreConfig().isEnableDLegerCommitLog()) {
            try {
                Client.daemon(new QueueSeeds(broker)).start();
            } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
                reportMissing("the master's offsets of idle queues", e);
            }
        }
        ClosedReplication.install(broker);
        try {
            if (!hasGuard) {
                Unguarded.install(broker);
            }
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            reportMissing("the protection of retries on a full disk", e);
        }
        try {
            OverdueTimers.install(broker.getTimerMessageStore(), broker.getMessageStoreConfig());
        } catch (IOException | LinkageError | RuntimeException e) {
            reportMissing("the timer messages of a long stop", e);
        }
        try {
            OldRetries.install(broker);
        } catch (LinkageError | RuntimeException e) {
            reportMissing("the retries in topics with the old names", e);
        }
        try {
            // The guard has read the previous run's file by now.
            StoreRepair.markRunning(broker.getMessageStoreConfig().getStorePathRootDir());
        } catch (IOException | LinkageError | RuntimeException e) {
            reportMissing("a flushed abort file", e);
        }
        try {
            EarlyPulls.install(broker);
        } catch (LinkageError | RuntimeException e) {
            reportMissing("the fix for consumers that are ahead of the master's queues", e);
        }
        try {
            PreparedLog.install(broker.getMessageStore());
        } catch (LinkageError | RuntimeException e) {
            reportMissing("faster flushes", e);
        }
        try {
            OffsetSyncErrors.install();
        } catch (LinkageError | RuntimeException e) {
            reportMissing("the filter for a harmless error of replicas", e);
        }
        try {
            // A later hook replaces the topic of a delayed message.
            broker.getMessageStore().getPutMessageHookList().add(0, new ClientWrites(hasGuard));
        } catch (LinkageError | RuntimeException e) {
            reportMissing("replication of sends that ask to skip it", e);
        }
        try {
            IdleTransactions.install(broker);
        } catch (LinkageError | RuntimeException e) {
            reportMissing("the fix for the spinning transaction thread", e);
        }
        try {
            IdleCheckpoints.install(broker.getPopMessageProcessor().getPopBufferMergeService());
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            reportMissing("the fix for the idle scan of POP checkpoints", e);
        }
        installAcl(broker);
        try {
            if (Boolean.getBoolean(Relay.PROPERTY)) {
                Forwarding.install(broker);
                System.out.println("rmq-agent: forwarding is enabled");
            }
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            reportMissing("forwarding", e);
        }
    }

    private static void installAcl(BrokerController broker) {
        try {
            if (System.getProperty(UserCopy.FIRST_GROUP) != null) {
                new UserCopy(broker).atStartup();
            }
        } catch (Exception | LinkageError e) {
            reportMissing("the ACL users of other brokers", e);
        }
        try {
            List<String> account = Client.account();
            if (!account.isEmpty()) {
                Administrator.install(broker, account.get(0), account.get(1));
            }
        } catch (IOException | LinkageError | RuntimeException e) {
            reportMissing("the administrator of the Secret", e);
        }
        try {
            BlockedBroker.install(broker);
        } catch (IOException | LinkageError | RuntimeException e) {
            reportMissing("a record of whether its clients have passwords", e);
        }
    }

    private static void reportMissing(String part, Throwable cause) {
        System.out.println("rmq-agent: starting without " + part + ": " + cause);
    }

    private static boolean installGuard(BrokerController broker) {
        try {
            EarlyRoleChanges.install(broker);
        } catch (LinkageError | RuntimeException e) {
            reportMissing("the fix for a role that arrives before the broker's ID", e);
        }
        try {
            ReplicationGuard.install(broker, new QueueSeeds(broker));
            System.out.println("rmq-agent: the replication guard is active");
            return true;
        } catch (IOException | ReflectiveOperationException | LinkageError | RuntimeException e) {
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
