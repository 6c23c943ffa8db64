package dev.rmq.broker.replication;

import dev.rmq.agent.EventLoop;
import dev.rmq.install.Installer;
import dev.rmq.install.Internals;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;

import java.io.IOException;
import java.nio.channels.Selector;

/**
 * A replica's replication client. It waits for the {@link MetadataGate}, and removes the idle waits
 * of a master change.
 *
 * <p>After the handshake, RocketMQ's client waits a second for data, while the master waits for the
 * client's offset. Heartbeats and reconnects keep their timing, on which elections rely.
 */
final class PromptHaClient extends AutoSwitchHAClient {
    private static final int POLL_MS = 20;

    private final MessageStoreConfig config;
    private final MetadataGate metadata;
    private final DefaultMessageStore store;
    private final StoreRepair repair;
    private final ReplicaReports reports;
    private long endBeforeHandshake;

    /** True until the metadata is copied after the log has begun, if this store had no log. */
    private boolean isNewStore;

    /** True from the handshake of an empty log until its first data. */
    private boolean awaitsFirstData;

    private PromptHaClient(
            AutoSwitchHAService service,
            EpochFileCache epochs,
            Long brokerId,
            MetadataGate metadata)
            throws IOException {
        super(service, service.getDefaultMessageStore(), epochs, brokerId);
        store = service.getDefaultMessageStore();
        config = store.getMessageStoreConfig();
        repair = new StoreRepair(store);
        this.metadata = metadata;
        reports = new ReplicaReports(store, this::mayConfirm);
    }

    /** With RocketMQ's own client, this replica could be elected before it has the metadata. */
    static void install(AutoSwitchHAService service, Long brokerId, MetadataGate metadata) {
        try {
            EpochFileCache epochs = Internals.read(service, GuardedHaService.EPOCHS);
            Internals.write(
                    service,
                    "store.ha.autoswitch.AutoSwitchHAService#haClient",
                    new PromptHaClient(service, epochs, brokerId, metadata));
        } catch (IOException | RuntimeException e) {
            Installer.onFailure("ReplicationGuard", e);
        }
    }

    /** Waits while connected, because the coordinator restarts a replica without a connection. */
    @Override
    public boolean connectMaster() throws IOException {
        metadata.onDisconnected(EventLoop.now());
        reports.install(this);
        awaitsFirstData |= store.getMinPhyOffset() < 0;
        isNewStore |= awaitsFirstData;
        long connectedAt = Long.MAX_VALUE;
        while (!isStopped()) {
            String haAddress = getHaMasterAddress();
            if (!super.connectMaster()) {
                return false;
            }
            connectedAt = Math.min(connectedAt, EventLoop.now());
            if (haAddress != null
                    && !haAddress.isEmpty()
                    && awaitMetadata(haAddress, connectedAt)) {
                endBeforeHandshake = store.getMaxPhyOffset();
                return true;
            }
            closeMaster();
        }
        return false;
    }

    /**
     * Only the first data shows where a new log begins, and so which queues need a {@link
     * QueueSeeds seed}. Returns false if the connection must be replaced.
     */
    private boolean mayConfirm() {
        if (!isNewStore || store.getMinPhyOffset() < 0) {
            return true;
        }
        if (awaitsFirstData && store.getMinPhyOffset() > 0) {
            metadata.expire();
        }
        awaitsFirstData = false;
        String haAddress = getHaMasterAddress();
        isNewStore =
                haAddress == null
                        || haAddress.isEmpty()
                        || !awaitMetadata(haAddress, EventLoop.now());
        return !isNewStore;
    }

    /** Returns false if the connection must be replaced, which does not restart the wait. */
    private boolean awaitMetadata(String haAddress, long connectedAt) {
        // The master closes a connection that is silent for the whole interval.
        long reconnectAt = EventLoop.now() + config.getHaHousekeepingInterval() / 2;
        while (!metadata.isOpen(
                brokerAt(this, haAddress), isNewStore, connectedAt, EventLoop.now())) {
            waitForRunning(POLL_MS);
            // The coordinator clears the address for a moment to wake this thread.
            String wanted = getHaMasterAddress();
            boolean hasMoved = !haAddress.equals(wanted) && !"".equals(wanted);
            if (isStopped() || hasMoved || EventLoop.now() > reconnectAt) {
                return false;
            }
        }
        return true;
    }

    /** The master's advertised host may not be reachable yet, for example a new load balancer. */
    static String brokerAt(HAClient client, String haAddress) {
        String advertised = client.getMasterAddress();
        return haAddress.substring(0, haAddress.lastIndexOf(':'))
                + advertised.substring(advertised.lastIndexOf(':'));
    }

    @Override
    public void changeCurrentState(HAConnectionState state) {
        super.changeCurrentState(state);
        try {
            if (state == HAConnectionState.TRANSFER) {
                repair.afterTruncation(endBeforeHandshake);
                // This makes the next offset report due.
                Internals.write(
                        this, "store.ha.autoswitch.AutoSwitchHAClient#lastWriteTimestamp", 0L);
            } else if (state == HAConnectionState.SHUTDOWN) {
                // A role change waits for the thread, which waits for the old master's heartbeat.
                Selector waiting =
                        Internals.read(this, "store.ha.autoswitch.AutoSwitchHAClient#selector");
                if (waiting.isOpen()) {
                    waiting.wakeup();
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** An earlier, short wait can consume the shutdown's signal. */
    @Override
    protected void waitForRunning(long millis) {
        if (!isStopped()) {
            super.waitForRunning(millis);
        }
    }
}
