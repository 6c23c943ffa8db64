package dev.rmq.broker.retention;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.json.Json;
import dev.rmq.install.Internals;
import dev.rmq.install.Version;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.ConfigManager;

import java.io.IOException;
import java.nio.file.Paths;
import java.util.List;
import java.util.function.LongConsumer;

/** RocketMQ's delayed messages, timers and transactions, during one term as master. */
final class PendingMessages implements Pending {
    static final String DELAY_TOPIC = "SCHEDULE_TOPIC_XXXX";

    final Transactions transactions;

    private final BrokerController controller;
    private final Broker broker;
    private final Object schedule;

    /** Null without a timer wheel. */
    private final Timers timers;

    private long half;
    private Json delayed;

    PendingMessages(BrokerController controller, Broker broker, Releases releases) {
        this.controller = controller;
        this.broker = broker;
        schedule = schedule(controller);
        transactions = new Transactions(broker, controller, releases);
        timers = Version.IS_5 ? Timers.ifEnabled(broker, controller) : null;
    }

    /** Returns the service that delivers delayed messages. */
    static Object schedule(BrokerController controller) {
        return Version.IS_5
                ? Internals.call(
                        controller, "broker.BrokerController#getScheduleMessageService(0)|4")
                : Internals.call(
                        controller.getMessageStore(),
                        "store.DefaultMessageStore#getScheduleMessageService(0)|5");
    }

    static int delayLevels(BrokerController controller) {
        return controller.getMessageStoreConfig().getMessageDelayLevel().trim().split(" +").length;
    }

    @Override
    public void snapshot(boolean isUrgent) throws IOException {
        if (isUrgent) {
            // RocketMQ does this every ten seconds, which would free one file in that time.
            ((ConfigManager) schedule).persist();
        }
        transactions.update();
        half = transactions.progress();
        delayed = delayProgress();
        if (timers != null) {
            timers.snapshot();
        }
    }

    /** The file is the same in every version, and never ahead of the replicated messages. */
    private Json delayProgress() throws IOException {
        String root = controller.getMessageStoreConfig().getStorePathRootDir();
        byte[] text = DurableFiles.read(Paths.get(root, "config", "delayOffset.json"));
        try {
            return Json.parse(text).get("offsetTable");
        } catch (IllegalArgumentException beingReplaced) {
            return Json.parse("{}");
        }
    }

    @Override
    public void addHolds(List<Hold> holds) {
        holds.add(new Hold(broker.firstPosition(Transactions.TOPIC, 0, half), Hold.TRANSACTIONAL));
        long oldest = Hold.NOTHING;
        for (int level = delayLevels(controller); level > 0; level--) {
            long offset = delayed.get(String.valueOf(level)).number(0);
            oldest = Math.min(oldest, broker.firstPosition(DELAY_TOPIC, level - 1, offset));
        }
        holds.add(new Hold(oldest, Hold.DELAYED));
    }

    @Override
    public Hold oldestTimer(long limit, boolean canCopy) {
        return timers == null ? new Hold(Hold.NOTHING, Hold.TIMER) : timers.oldest(limit, canCopy);
    }

    @Override
    public void readCheckpoints(PopCheckpoints checkpoints) {
        if (timers != null) {
            timers.readCheckpoints(checkpoints);
        }
    }

    @Override
    public void copyTimers(long limit, LongConsumer copier) {
        if (timers != null) {
            timers.copy(limit, copier);
        }
    }
}
