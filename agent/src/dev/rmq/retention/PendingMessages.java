package dev.rmq.retention;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.json.Json;

import org.apache.rocketmq.broker.BrokerController;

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

    PendingMessages(
            BrokerController controller, Broker broker, Releases releases, boolean isVersion5) {
        this.controller = controller;
        this.broker = broker;
        schedule = schedule(controller, isVersion5);
        transactions = new Transactions(broker, controller, releases);
        boolean hasTimers = isVersion5 && controller.getMessageStoreConfig().isTimerWheelEnable();
        timers = hasTimers ? new Timers(broker, controller) : null;
    }

    /** Returns the service that delivers delayed messages. */
    static Object schedule(BrokerController controller, boolean isVersion5) {
        Object owner = isVersion5 ? controller : controller.getMessageStore();
        return Reflection.call(owner, "getScheduleMessageService");
    }

    static int delayLevels(BrokerController controller) {
        return controller.getMessageStoreConfig().getMessageDelayLevel().trim().split(" +").length;
    }

    @Override
    public void snapshot(boolean isUrgent) throws IOException {
        if (isUrgent) {
            // RocketMQ does this every ten seconds, which would free one file in that time.
            Reflection.call(schedule, "persist");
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
