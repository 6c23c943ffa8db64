package dev.rmq.broker.replication;

import dev.rmq.agent.Background;
import dev.rmq.agent.Pod;
import dev.rmq.agent.ha.Electable;
import dev.rmq.install.Internals;
import dev.rmq.ports.ReplicationPort;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.store.CommitLog.GroupCommitRequest;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.rocksdb.RocksDBException;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Makes a master wait for every {@link Electable} replica before it acknowledges or delivers.
 *
 * <p>Since 5.4.0, RocketMQ stops waiting for a replica as soon as its connection closes. A master
 * that has been replaced then continues alone, and its messages are truncated later.
 */
final class GuardedHaService extends ReplicationPort.Elected implements Replication {
    static final String EPOCHS = "store.ha.autoswitch.AutoSwitchHAService#epochCache";

    private final Electable electable = new Electable();
    private final AtomicBoolean isReportQueued = new AtomicBoolean();
    private final BrokerController broker;
    private final DefaultMessageStore store;
    private final MessageStoreConfig config;
    private final MetadataGate metadata;
    private final CoveredProgress progress;
    private final DurableEpochFile epochFile;
    private final StoreRepair repair;
    final ReplicatedTimers timers;

    /** A fence raises the setting at run time, but must not fail the sends that already wait. */
    private final int unfencedMinimum;

    /** Unlike the broker's role, this is set before a new master closes its old connections. */
    private volatile boolean acceptsReplicas;

    GuardedHaService(BrokerController broker, DefaultMessageStore store, QueueSeeds seeds) {
        this.broker = broker;
        this.store = store;
        config = store.getMessageStoreConfig();
        unfencedMinimum = config.getMinInSyncReplicas();
        epochFile = new DurableEpochFile(config.getStorePathEpochFile());
        repair = new StoreRepair(store);
        timers =
                new ReplicatedTimers(
                        broker.getRemotingServer().getDefaultProcessorPair().getObject1(),
                        this::awaitReplication,
                        broker.getTimerCheckpoint(),
                        () -> broker.getTimerMessageStore().syncLastReadTimeMs());
        MetadataCopy master = new MetadataCopy(broker, seeds);
        progress = new CoveredProgress(broker, timers, master);
        metadata =
                new MetadataGate(
                        master, task -> new Thread(task, "rmq-metadata").start(), Pod.AGENT::log);
    }

    @Override
    public void init(DefaultMessageStore started) throws IOException {
        epochFile.repair();
        super.init(started);
        EpochHistory history =
                new EpochHistory(config.getStorePathEpochFile(), store::getMaxPhyOffset);
        epochFile.install(history);
        history.initCacheFromEntries(getEpochEntries());
        Internals.write(this, EPOCHS, history);
    }

    @Override
    public void start() throws Exception {
        // A demotion waits for a last transaction check, unless its thread is a daemon.
        broker.getTransactionalMessageCheckService().setDaemon(true);
        broker.getBrokerOuterAPI()
                .registerRPCHook(new ProposalCheck(electable, this::connected, unfencedMinimum));
        super.start();

        Background.repeat("rmq-progress", CoveredProgress.POLL_MS, progress::poll);
    }

    @Override
    public boolean changeToMaster(int epoch) throws RocksDBException {
        if (epoch == getLastEpoch()) {
            exitForNewEpoch(epoch);
        }
        acceptsReplicas = true;
        metadata.onElected();
        // Only a rebuild writes epoch 0.
        progress.onElected(getLastEpoch() == 0);
        timers.onElected();
        return super.changeToMaster(epoch);
    }

    /**
     * Controllers that stopped together with the master give it its old epoch again. With a new
     * start offset, replicas would truncate the whole epoch. With the old one, a longer replica
     * would keep messages that the master has lost. An exit makes the controllers elect.
     */
    private static void exitForNewEpoch(int epoch) {
        Pod.AGENT.log("restarting for a new election: epoch " + epoch + " has been used");
        // An orderly shutdown would wait for this thread.
        Runtime.getRuntime().halt(1);
    }

    @Override
    public boolean changeToSlave(String master, int epoch, Long brokerId) {
        acceptsReplicas = false;
        timers.onDemoted();
        progress.onDemoted();
        if (getHAClient() == null && epoch >= getLastEpoch()) {
            PromptHaClient.install(this, brokerId, metadata);
        }
        return super.changeToSlave(master, epoch, brokerId);
    }

    /** Removes a partly replicated message, before an election or a new connection. */
    @Override
    public long truncateInvalidMsg() throws RocksDBException {
        long previousEnd = store.getMaxPhyOffset();
        long end = super.truncateInvalidMsg();
        try {
            repair.afterTruncation(previousEnd);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return end;
    }

    @Override
    public void setSyncStateSet(Set<Long> confirmed) {
        // The caller has already stored the epoch, and holds the lock that protects it.
        electable.confirm(
                confirmed, broker.getReplicasManager().getSyncStateSet().getSyncStateSetEpoch());
        super.setSyncStateSet(confirmed);
    }

    @Override
    public Set<Long> getSyncStateSet() {
        return electable.brokers();
    }

    /** If this set has one member, RocketMQ delivers messages without any replication. */
    @Override
    public Set<Long> getLocalSyncStateSet() {
        return electable.brokers();
    }

    /** The superclass ignores a connection on which the replica has not yet sent an offset. */
    @Override
    public long computeConfirmOffset() {
        // The superclass iterates without this lock. An exception would close a healthy connection.
        synchronized (connectionList) {
            long offset = super.computeConfirmOffset();
            return electable.isSafe(offset, brokersAt(offset), 1)
                    ? offset
                    : store.getConfirmOffsetDirectly();
        }
    }

    /** The superclass reacts only to confirmed brokers, of which this broker is one. */
    @Override
    public void updateConfirmOffsetWhenSlaveAck(Long replica) {
        super.updateConfirmOffsetWhenSlaveAck(
                electable.isUnconfirmed(replica) ? getLocalBrokerId() : replica);
    }

    /** The superclass signals only the first replica's confirmation, and polls for the others. */
    @Override
    public void notifyTransferSome(long offset) {
        super.notifyTransferSome(offset);
        groupTransferService.notifyTransferSome();
    }

    @Override
    public void maybeExpandInSyncStateSet(Long replica, long offset) {
        super.maybeExpandInSyncStateSet(replica, offset);
        if (electable.advance(replica, offset)) {
            report();
        }
    }

    /** The superclass calls this for a replica that has caught up. */
    @Override
    public void notifySyncStateSetChanged(Set<Long> expanded) {
        electable.join(expanded, store::getMaxPhyOffset);
    }

    /** A joining replica asks at each acknowledgement, and the superclass's queue is unbounded. */
    private void report() {
        if (!isReportQueued.getAndSet(true)) {
            super.notifySyncStateSetChanged(electable.brokers());
        }
    }

    @Override
    public void registerSyncStateSetChangedListener(Consumer<Set<Long>> reporter) {
        super.registerSyncStateSetChangedListener(queued -> {
            isReportQueued.set(false);
            // The queued set is outdated: it can add a replica that lacks messages.
            Set<Long> proposal = electable.expand(connected(), getLocalBrokerId());
            if (!electable.isConfirmed(proposal)) {
                reporter.accept(proposal);
            }
        });
        // A report from before this registration has reached no listener.
        isReportQueued.set(false);
    }

    @Override
    public Set<Long> maybeShrinkSyncStateSet() {
        return electable.shrink(super.maybeShrinkSyncStateSet(), connected(), getLocalBrokerId());
    }

    /**
     * Only a master serves replicas. A replica with a former master's address would truncate its
     * log to match that broker's, and drop acknowledged messages.
     */
    @Override
    public void addConnection(HAConnection connection) {
        synchronized (connectionList) {
            if (acceptsReplicas) {
                super.addConnection(connection);
            } else {
                connection.close();
            }
        }
    }

    /** Only asks the controllers to remove the replica. The superclass would not wait for them. */
    @Override
    public void removeConnection(HAConnection connection) {
        haConnectionStateNotificationService.checkConnectionStateAndNotify(connection);
        synchronized (connectionList) {
            connectionList.remove(connection);
        }
        if (isMaster() && !store.isShutdown()) {
            report();
        }
    }

    /**
     * Reports a message that is not replicated as an error. RocketMQ's FLUSH_SLAVE_TIMEOUT is only
     * a send status, which its consumers ignore when they resend a retry.
     */
    @Override
    public void putRequest(GroupCommitRequest request) {
        long offset = request.getNextOffset();
        long epoch = store.getStateMachineVersion();
        super.putRequest(
                new GroupCommitRequest(offset, config.getSlaveTimeout(), request.getAckNums()) {
                    @Override
                    public void wakeupCustomer(PutMessageStatus status) {
                        // In a later epoch, the offset can belong to another message.
                        boolean isSafe =
                                status == PutMessageStatus.PUT_OK
                                        && isReplicated(offset)
                                        && isMaster()
                                        && store.getStateMachineVersion() == epoch;
                        request.wakeupCustomer(
                                isSafe ? status : PutMessageStatus.IN_SYNC_REPLICAS_NOT_ENOUGH);
                    }
                });
    }

    /** Returns true if every electable replica has the present commit log within a second. */
    boolean awaitReplication() throws InterruptedException {
        long epoch = store.getStateMachineVersion();
        long offset = endOfLog();
        for (int polls = 0; polls < 100 && isMaster(); polls++) {
            if (electable.isSafe(offset, brokersAt(offset), 1)) {
                return isMaster() && store.getStateMachineVersion() == epoch;
            }
            Thread.sleep(10);
        }
        return false;
    }

    @Override
    public CompletableFuture<Boolean> confirm(long epoch) {
        GroupCommitRequest request =
                new GroupCommitRequest(
                        endOfLog(), config.getSlaveTimeout(), MixAll.ALL_ACK_IN_SYNC_STATE_SET);
        putRequest(request);
        getWaitNotifyObject().wakeupAll();
        return request.future()
                .thenApply(status -> status == PutMessageStatus.PUT_OK && epoch() == epoch);
    }

    @Override
    public boolean isMaster() {
        return config.getBrokerRole() != BrokerRole.SLAVE;
    }

    @Override
    public boolean lacksReplicas() {
        return inSyncReplicasNums(0) < config.getMinInSyncReplicas();
    }

    @Override
    public long epoch() {
        return store.getStateMachineVersion();
    }

    /** With {@code transientStorePoolEnable}, the store's maximum offset omits recent writes. */
    private long endOfLog() {
        return store.getCommitLog().getMappedFileQueue().getMaxWrotePosition();
    }

    /** RocketMQ counts connections instead of replicas, and checks the minimum only on entry. */
    private boolean isReplicated(long offset) {
        int minimum = Math.min(unfencedMinimum, config.getMinInSyncReplicas());
        return electable.isSafe(offset, brokersAt(offset), minimum);
    }

    private Set<Long> connected() {
        return brokersAt(Long.MIN_VALUE);
    }

    /** Returns this broker, and the connected replicas that have confirmed {@code offset}. */
    private Set<Long> brokersAt(long offset) {
        Set<Long> brokers = new HashSet<>();
        brokers.add(getLocalBrokerId());
        synchronized (connectionList) {
            for (HAConnection connection : connectionList) {
                if (connection.getSlaveAckOffset() >= offset) {
                    brokers.add(((AutoSwitchHAConnection) connection).getSlaveId());
                }
            }
        }
        return brokers;
    }
}
