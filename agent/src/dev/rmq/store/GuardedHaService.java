package dev.rmq.store;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.CommitLog.GroupCommitRequest;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.rocksdb.RocksDBException;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes a master wait for every {@link Electable} replica before it acknowledges or delivers.
 *
 * <p>Since 5.4.0, RocketMQ stops waiting for a replica as soon as its connection closes. A master
 * that has been replaced then continues alone, and its messages are truncated later.
 */
final class GuardedHaService extends AutoSwitchHAService {
    private final Electable electable = new Electable();
    private final BrokerController broker;
    private final DefaultMessageStore store;
    private final MessageStoreConfig config;
    private final MetadataGate metadata;

    /** A fence raises the setting at run time, but must not fail the sends that already wait. */
    private final int unfencedMinimum;

    GuardedHaService(BrokerController broker, DefaultMessageStore store) {
        this.broker = broker;
        this.store = store;
        config = store.getMessageStoreConfig();
        unfencedMinimum = config.getMinInSyncReplicas();
        metadata =
                new MetadataGate(
                        new MetadataCopy(broker),
                        task -> new Thread(task, "rmq-metadata").start(),
                        line -> System.out.println("rmq-agent: " + line));
    }

    @Override
    public void start() throws Exception {
        // A demotion waits for a last transaction check, unless its thread is a daemon.
        broker.getTransactionalMessageCheckService().setDaemon(true);
        super.start();
    }

    @Override
    public boolean changeToMaster(int epoch) throws RocksDBException {
        metadata.onElected();
        return super.changeToMaster(epoch);
    }

    @Override
    public boolean changeToSlave(String master, int epoch, Long brokerId) {
        if (getHAClient() == null && epoch >= getLastEpoch()) {
            PromptHaClient.install(this, brokerId, metadata);
        }
        return super.changeToSlave(master, epoch, brokerId);
    }

    @Override
    public void setSyncStateSet(Set<Long> confirmed) {
        electable.confirm(confirmed);
        super.setSyncStateSet(confirmed);
    }

    @Override
    public Set<Long> getSyncStateSet() {
        return electable.brokers();
    }

    @Override
    public void notifySyncStateSetChanged(Set<Long> proposal) {
        electable.propose(proposal);
        super.notifySyncStateSetChanged(proposal);
    }

    @Override
    public void registerSyncStateSetChangedListener(Consumer<Set<Long>> reporter) {
        super.registerSyncStateSetChangedListener(
                queued -> {
                    // The queued set is outdated: it can add a replica that lacks messages.
                    Set<Long> proposal = update(electable.brokers());
                    if (!electable.isConfirmed(proposal)) {
                        reporter.accept(proposal);
                    }
                });
    }

    @Override
    public Set<Long> maybeShrinkSyncStateSet() {
        return update(super.maybeShrinkSyncStateSet());
    }

    /** Only asks the controllers to remove the replica. The superclass would not wait for them. */
    @Override
    public void removeConnection(HAConnection connection) {
        haConnectionStateNotificationService.checkConnectionStateAndNotify(connection);
        synchronized (connectionList) {
            connectionList.remove(connection);
        }
        if (isMaster() && !store.isShutdown()) {
            super.notifySyncStateSetChanged(electable.brokers());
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
        long offset = store.getMaxPhyOffset();
        for (int polls = 0; polls < 100 && isMaster(); polls++) {
            if (electable.isSafe(brokersAt(offset), 1)) {
                return isMaster() && store.getStateMachineVersion() == epoch;
            }
            Thread.sleep(10);
        }
        return false;
    }

    boolean isMaster() {
        return config.getBrokerRole() != BrokerRole.SLAVE;
    }

    /** RocketMQ counts connections instead of replicas, and checks the minimum only on entry. */
    private boolean isReplicated(long offset) {
        int minimum = Math.min(unfencedMinimum, config.getMinInSyncReplicas());
        return electable.isSafe(brokersAt(offset), minimum);
    }

    private Set<Long> update(Set<Long> proposal) {
        return electable.update(proposal, brokersAt(Long.MIN_VALUE), getLocalBrokerId());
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
