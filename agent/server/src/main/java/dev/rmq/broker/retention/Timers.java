package dev.rmq.broker.retention;

import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;

import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/**
 * The pending timer messages of RocketMQ 5, which include the checkpoints of POP consumers.
 *
 * <p>The timer log has an entry for each timer message, in the order of the commit log. An entry is
 * pending until the timer has read its time slot.
 */
@Since("5.0.0")
final class Timers {
    /** A message that is this late is about to be delivered, so a copy would duplicate it. */
    private static final long OVERDUE_MS = 10_000;

    private final Broker broker;
    private final BrokerController controller;
    private final MessageStore store;
    private final TimerMessageStore timer;
    private final String reviveTopic;

    /** No entry before this offset of the timer log is pending, or still to be copied. */
    private final long[] firstPending = {0};

    /** The same for the entries of POP checkpoints and acknowledgements. */
    private final long[] firstCheckpoint = {0};

    private long copiedBelow;
    private long readTime;
    private long enqueued;
    private long[] revived;

    private interface Visitor {
        /** Returns false to end the scan. */
        boolean visit(long position, long slotTime);
    }

    private Timers(Broker broker, BrokerController controller) {
        this.broker = broker;
        this.controller = controller;
        store = controller.getMessageStore();
        timer = store.getTimerMessageStore();
        reviveTopic =
                PopAckConstants.buildClusterReviveTopic(
                        controller.getBrokerConfig().getBrokerClusterName());
    }

    /** Returns null without a timer wheel. */
    static Timers ifEnabled(Broker broker, BrokerController controller) {
        boolean isEnabled = controller.getMessageStoreConfig().isTimerWheelEnable();
        return isEnabled ? new Timers(broker, controller) : null;
    }

    /** Records the progress, which the other methods use. */
    void snapshot() {
        revived = new long[controller.getBrokerConfig().getReviveQueueNum()];
        for (int queue = 0; queue < revived.length; queue++) {
            revived[queue] =
                    controller
                            .getConsumerOffsetManager()
                            .queryOffset(PopAckConstants.REVIVE_GROUP, reviveTopic, queue);
        }
        readTime = timer.getCommitReadTimeMs();
        enqueued = timer.getCommitQueueOffset();
    }

    /** Returns the oldest timer before {@code limit}. With {@code canCopy}, only an overdue one. */
    Hold oldest(long limit, boolean canCopy) {
        long[] oldest = {broker.firstPosition(TimerMessageStore.TIMER_TOPIC, 0, enqueued)};
        long overdue = canCopy ? System.currentTimeMillis() - OVERDUE_MS : Long.MAX_VALUE;
        scan(
                firstPending,
                null,
                (position, slotTime) -> {
                    if (position >= copiedBelow && slotTime < overdue) {
                        oldest[0] = Math.min(oldest[0], position);
                    }
                    return position < Math.min(limit, oldest[0]);
                });
        return new Hold(oldest[0], Hold.TIMER);
    }

    /** Passes each pending timer before {@code limit} to {@code copier}, once. */
    void copy(long limit, LongConsumer copier) {
        scan(
                firstPending,
                null,
                (position, slotTime) -> {
                    boolean isPending = slotTime >= timer.getCommitReadTimeMs();
                    if (isPending && position >= copiedBelow && position < limit) {
                        copier.accept(position);
                        copiedBelow = position + 1;
                    }
                    return position < limit;
                });
    }

    /** Adds every checkpoint and acknowledgement that the revival has not finished. */
    void readCheckpoints(PopCheckpoints checkpoints) {
        LongConsumer reader =
                position -> {
                    MessageExt message = read(position);
                    String topic = message.getProperty(MessageConst.PROPERTY_REAL_TOPIC);
                    if (reviveTopic.equals(message.getTopic()) || reviveTopic.equals(topic)) {
                        checkpoints.add(message.getTags(), message.getBody());
                    }
                };
        for (int queue = 0; queue < revived.length; queue++) {
            readQueue(reviveTopic, queue, revived[queue] + 1, reader);
        }
        scan(
                firstCheckpoint,
                reviveTopic,
                (position, slotTime) -> {
                    reader.accept(position);
                    return true;
                });
        readQueue(TimerMessageStore.TIMER_TOPIC, 0, enqueued, reader);
    }

    private void readQueue(String topic, int queue, long from, LongConsumer reader) {
        long end = broker.maxOffset(topic, queue);
        for (long offset = broker.firstStored(topic, queue, from); offset < end; offset++) {
            reader.accept(broker.position(topic, queue, offset));
        }
    }

    private MessageExt read(long position) {
        return LogFiles.read(store, position);
    }

    /** Visits the pending entries for {@code topic}, or for all topics if it is null. */
    private void scan(long[] cursor, String topic, Visitor visitor) {
        long logStart = broker.logStart();
        long offset = Math.max(cursor[0], timer.getTimerLog().getMappedFileQueue().getMinOffset());
        long end = timer.getTimerLog().getMappedFileQueue().getMaxWrotePosition();
        boolean isLeading = true;
        while (offset < end) {
            SelectMappedBufferResult file = timer.getTimerLog().getTimerMessage(offset);
            if (file == null) {
                throw new IllegalStateException("cannot read the timer log at " + offset);
            }
            try {
                ByteBuffer entries = file.getByteBuffer();
                for (int at = 0;
                        at + TimerLog.UNIT_SIZE <= file.getSize();
                        at += TimerLog.UNIT_SIZE) {
                    if (entries.getInt(at + 12) == TimerLog.BLANK_MAGIC_CODE) {
                        break;
                    }
                    long slotTime = entries.getLong(at + 16) + entries.getInt(at + 24);
                    long position = entries.getLong(at + 28);
                    boolean isPending =
                            slotTime >= readTime
                                    && position >= logStart
                                    && (topic == null
                                            || topic.hashCode() == entries.getInt(at + 40));
                    isLeading &= !isPending;
                    if (isLeading) {
                        cursor[0] = offset + at + TimerLog.UNIT_SIZE;
                    } else if (isPending && !visitor.visit(position, slotTime)) {
                        return;
                    }
                }
                offset += file.getSize();
            } finally {
                file.release();
            }
        }
    }
}
