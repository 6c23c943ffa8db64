package dev.rmq.store;

import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.Selector;

/**
 * A replica's replication client, without the idle waits of a master change.
 *
 * <p>After the handshake, RocketMQ's client waits a second for data, while the master waits for the
 * client's offset. Heartbeats and reconnects keep their timing, on which elections rely.
 */
final class PromptHaClient extends AutoSwitchHAClient {
    private final Field lastWrite =
            ReplicationGuard.field(AutoSwitchHAClient.class, "lastWriteTimestamp");
    private final Field selector = ReplicationGuard.field(AutoSwitchHAClient.class, "selector");

    private PromptHaClient(AutoSwitchHAService service, EpochFileCache epochs, Long brokerId)
            throws IOException, NoSuchFieldException {
        super(service, service.getDefaultMessageStore(), epochs, brokerId);
    }

    /** After a failure, the service creates RocketMQ's own client. */
    static void install(AutoSwitchHAService service, Long brokerId) {
        try {
            Object epochs =
                    ReplicationGuard.field(AutoSwitchHAService.class, "epochCache").get(service);
            ReplicationGuard.field(AutoSwitchHAService.class, "haClient")
                    .set(service, new PromptHaClient(service, (EpochFileCache) epochs, brokerId));
        } catch (ReflectiveOperationException | IOException | LinkageError e) {
            System.out.println("rmq-agent: a master change takes a second longer: " + e);
        }
    }

    @Override
    public void changeCurrentState(HAConnectionState state) {
        super.changeCurrentState(state);
        try {
            if (state == HAConnectionState.TRANSFER) {
                // This makes the next offset report due.
                lastWrite.setLong(this, 0);
            } else if (state == HAConnectionState.SHUTDOWN) {
                // A role change waits for the thread, which waits for the old master's heartbeat.
                Selector waiting = (Selector) selector.get(this);
                if (waiting.isOpen()) {
                    waiting.wakeup();
                }
            }
        } catch (IllegalAccessException e) {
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
