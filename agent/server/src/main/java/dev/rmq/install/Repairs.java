package dev.rmq.install;

import static dev.rmq.install.Repair.optional;
import static dev.rmq.install.Repair.required;
import static dev.rmq.install.Stage.BROKER;
import static dev.rmq.install.Stage.BROKER_CONFIG;
import static dev.rmq.install.Stage.CONTROLLER;
import static dev.rmq.install.Stage.NAME_SERVER;
import static dev.rmq.install.Stage.PROXY;
import static dev.rmq.install.Stage.RAFT_LOG;

import java.util.Arrays;
import java.util.List;

/** Every repair of every server, in the order of installation. Hooks run in that order. */
final class Repairs {
    static final List<Repair> ALL =
            Arrays.asList(
                    required(BROKER_CONFIG, "broker.users.DamagedUsers")
                            .which("restores damaged ACL users")
                            .when(Setup::storesUsers),
                    required(BROKER_CONFIG, "broker.recovery.TornMessage")
                            .which("erases an incomplete last message")
                            .when(setup -> !setup.hasRaft()),
                    required(BROKER, "broker.recovery.RecoveredFiles")
                            .which("flushes the store after an unclean stop"),
                    optional(BROKER, "broker.replication.EarlyRoleChanges")
                            .which("delays a role until the broker has its ID")
                            .when(Setup::hasControllers),
                    required(BROKER, "broker.replication.ReplicationGuard")
                            .which("keeps acknowledged messages in a failover")
                            .when(Setup::wantsGuard),
                    required(BROKER, "broker.recovery.Registration")
                            .which("keeps a damaged or foreign store from being elected")
                            .when(Setup::wantsGuard),
                    required(BROKER, "broker.replication.QueueSeeds")
                            .which("copies the offsets of idle queues")
                            .when(Setup::isFixedReplica),
                    required(BROKER, "ports.ClosedReplication")
                            .which("closes the replication port")
                            .when(Setup::closesPorts),
                    required(BROKER, "broker.replication.Unguarded")
                            .which("keeps the retries whose write fails")
                            .when(setup -> !Installer.isInstalled("ReplicationGuard")),
                    required(BROKER, "broker.recovery.OverdueTimers")
                            .which("delivers the timer messages of a long stop"),
                    required(BROKER, "broker.recovery.CurrentBackups")
                            .which("keeps the newest topic and group if their file is damaged"),
                    required(BROKER, "broker.retention.OldRetries")
                            .which("delivers the retries in topics with the old names"),
                    // Registration has read the previous run's file by now.
                    required(BROKER, "broker.recovery.AbortFile").which("detects a power loss"),
                    required(BROKER, "broker.replication.EarlyPulls")
                            .which("keeps the offset of a consumer that is ahead of the master"),
                    optional(BROKER, "broker.tuning.PreparedLog").which("speeds up flushes"),
                    optional(BROKER, "broker.tuning.OffsetSyncErrors")
                            .which("filters a harmless error of replicas"),
                    required(BROKER, "broker.replication.ClientWrites")
                            .which("replicates the sends that ask to skip replication"),
                    optional(BROKER, "broker.tuning.IdleTransactions")
                            .which("keeps the transaction thread from spinning"),
                    optional(BROKER, "broker.tuning.IdleCheckpoints")
                            .which("skips the scan of an empty POP buffer"),
                    required(BROKER, "broker.users.UserCopy")
                            .which("copies the ACL users to a new volume")
                            .when(Setup::syncsUsers),
                    required(BROKER, "broker.users.Administrator")
                            .which("revokes a previous administrator")
                            .when(Setup::storesUsers),
                    required(BROKER, "broker.users.BlockedBroker")
                            .which("rejects the clients of an open cluster"),
                    required(BROKER, "acl.DenyByDefaultProvider")
                            .which("denies the requests that no rule allows")
                            .when(Setup::hasAclProvider),
                    optional(BROKER, "broker.forward.Forwarding")
                            .which("forwards requests during a switchover")
                            .when(Setup::forwards),
                    required(BROKER, "broker.retention.QueueGaps")
                            .which("keeps the queue offsets of a lagging follower")
                            .when(Setup::hasRaft),
                    required(BROKER, "broker.retention.Retention")
                            .which("deletes only consumed messages")
                            .when(Setup::hasCleaner),
                    required(NAME_SERVER, "namesrv.KvConfigGuard")
                            .which("rejects the KV config that a restart would erase"),
                    required(NAME_SERVER, "ports.NameServerGuard")
                            .which("keeps strangers from changing routes")
                            .when(Setup::closesPorts),
                    required(CONTROLLER, "ports.ControllerGuard")
                            .which("closes the controller's port")
                            .when(Setup::closesPorts),
                    required(RAFT_LOG, "controller.FlushedRaftLog")
                            .which("keeps elections in a power loss"),
                    required(PROXY, "acl.DenyByDefaultProvider")
                            .which("denies the requests that no rule allows")
                            .when(Setup::hasAclProvider),
                    required(PROXY, "proxy.TransactionChecks")
                            .which("passes transaction checks on to their producers"),
                    required(PROXY, "proxy.StaleConnections")
                            .which("keeps commits from vanishing in a dead connection"),
                    optional(PROXY, "proxy.UnknownConsumers")
                            .which("serves the gRPC consumers of a stopped proxy"),
                    optional(PROXY, "proxy.LostReceipts")
                            .which("keeps Python consumers from stalling after a failed retry"),
                    optional(PROXY, "proxy.LostResponses")
                            .which("releases the messages of a broken connection"),
                    optional(PROXY, "proxy.FifoConsumers")
                            .which("delivers fifo topics in order to every gRPC group"),
                    optional(PROXY, "proxy.RepeatedWarnings")
                            .which("keeps logging from prolonging an overload"));

    private Repairs() {}
}
