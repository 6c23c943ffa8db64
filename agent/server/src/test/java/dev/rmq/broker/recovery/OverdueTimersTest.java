package dev.rmq.broker.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.rmq.install.Internals;

import org.apache.rocketmq.broker.BrokerPathConfigHelper;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.stats.BrokerStatsManager;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Starts RocketMQ's real timer on a store that was stopped 30 days ago. */
public class OverdueTimersTest {
    @TempDir Path root;

    @Test
    @Timeout(120)
    public void rocketMqAloneSkipsAnOverdueTimer() throws Exception {
        assertEquals(0, deliveredAfterStop(false));
    }

    @Test
    @Timeout(120)
    public void anOverdueTimerIsDelivered() throws Exception {
        assertEquals(1, deliveredAfterStop(true));
    }

    private long deliveredAfterStop(boolean repairs) throws Exception {
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(root.toString());
        config.setMappedFileSizeCommitLog(1 << 16);
        config.setMappedFileSizeTimerLog(1 << 16);
        config.setMaxHashSlotNum(100);
        config.setMaxIndexNum(100);
        config.setHaListenPort(0);
        BrokerStatsManager stats = new BrokerStatsManager("cluster", false);
        DefaultMessageStore store =
                new DefaultMessageStore(
                        config, stats, null, new BrokerConfig(), new ConcurrentHashMap<>());
        store.load();
        store.start();

        long stoppedAt = (System.currentTimeMillis() - TimeUnit.DAYS.toMillis(30)) / 1000 * 1000;
        TimerCheckpoint checkpoint =
                new TimerCheckpoint(
                        BrokerPathConfigHelper.getTimerCheckPath(config.getStorePathRootDir()));
        checkpoint.setLastReadTimeMs(stoppedAt);
        checkpoint.flush();
        TimerMetrics metrics = new TimerMetrics(root.toFile() + "/config/timermetrics");
        TimerMessageStore timer = new TimerMessageStore(store, config, checkpoint, metrics, stats);
        store.setTimerMessageStore(timer);
        timer.load();
        MessageExtBrokerInner message = message();
        AppendMessageResult stored = store.putMessage(message).getAppendMessageResult();
        Internals.write(timer, "store.timer.TimerMessageStore#currWriteTimeMs", stoppedAt);
        timer.doEnqueue(
                stored.getWroteOffset(),
                stored.getWroteBytes(),
                stoppedAt + 60_000,
                message,
                false);

        if (repairs) {
            OverdueTimers.resume(timer, config);
        }
        timer.start(true);
        while (timer.getDequeueBehind() > 5 || config.isTimerStopEnqueue()) {
            Thread.sleep(50);
        }
        while (store.dispatchBehindBytes() > 0) {
            Thread.sleep(10);
        }
        long delivered = store.getMaxOffsetInQueue("orders", 0);
        timer.shutdown();
        store.shutdown();
        return delivered;
    }

    /** It is not in the timer's topic, so only the wheel leads to it. */
    private static MessageExtBrokerInner message() {
        MessageExtBrokerInner message = new MessageExtBrokerInner();
        message.setTopic("enqueued");
        message.setBody(new byte[1]);
        message.setBornHost(new InetSocketAddress("127.0.0.1", 1));
        message.setStoreHost(message.getBornHost());
        MessageAccessor.putProperty(message, MessageConst.PROPERTY_REAL_TOPIC, "orders");
        MessageAccessor.putProperty(message, MessageConst.PROPERTY_REAL_QUEUE_ID, "0");
        message.setPropertiesString(
                MessageDecoder.messageProperties2String(message.getProperties()));
        return message;
    }
}
