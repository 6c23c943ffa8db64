package dev.rmq.broker.retention;

import dev.rmq.agent.json.Json;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The open transactions of a master. RocketMQ writes each of them again at every check. */
final class Transactions {
    static final String TOPIC = "RMQ_SYS_TRANS_HALF_TOPIC";
    private static final String READER = "CID_RMQ_SYS_TRANS";

    /** The age at which the alert fires, and from which a transaction can be released. */
    private static final long OLD_MS = 3_600_000;

    /** How many half messages are read for the age of the oldest open transaction. */
    private static final int SAMPLE = 200;

    /** When the oldest transaction that has been checked in vain began, or 0. */
    volatile long openSince;

    private final Broker broker;
    private final BrokerController controller;
    private final Releases releases;

    /** The time before which a producer group's transactions are to be rolled back. */
    private final Map<String, Long> released = new ConcurrentHashMap<>();

    Transactions(Broker broker, BrokerController controller, Releases releases) {
        this.releases = releases;
        this.broker = broker;
        this.controller = controller;
    }

    /** Returns the offset of the first half message that is still to be checked. */
    long progress() {
        return controller.getConsumerOffsetManager().queryOffset(READER, TOPIC, 0);
    }

    /** Rolls back a producer group's old transactions. Returns the release, or null for none. */
    Json release(String group) {
        long before = System.currentTimeMillis() - OLD_MS;
        released.put(group, before);
        long count = rollBack(group, before);
        return count == 0 ? null : releases.record(group, TOPIC, count, Releases.BY_COMMAND);
    }

    /** A check can copy a transaction while it is rolled back, so a release is repeated. */
    void update() {
        released.entrySet()
                .removeIf(release -> rollBack(release.getKey(), release.getValue()) == 0);

        // A check keeps the order, so the oldest transaction is among the first.
        long since = 0;
        long offset = broker.firstStored(TOPIC, 0, progress());
        long end = Math.min(offset + SAMPLE, broker.maxOffset(TOPIC, 0));
        for (; offset < end; offset++) {
            MessageExt message = read(offset);
            if (isChecked(message) && (since == 0 || message.getBornTimestamp() < since)) {
                since = message.getBornTimestamp();
            }
        }
        openSince = since;
    }

    private long rollBack(String group, long before) {
        long count = 0;
        long offset = broker.firstStored(TOPIC, 0, progress());
        for (long end = broker.maxOffset(TOPIC, 0); offset < end; offset++) {
            MessageExt message = read(offset);
            if (group.equals(message.getProperty(MessageConst.PROPERTY_PRODUCER_GROUP))
                    && message.getBornTimestamp() < before
                    && isChecked(message)) {
                controller.getTransactionalMessageService().deletePrepareMessage(message);
                count++;
            }
        }
        return count;
    }

    private MessageExt read(long offset) {
        return LogFiles.read(controller.getMessageStore(), broker.position(TOPIC, 0, offset));
    }

    private static boolean isChecked(MessageExt message) {
        return message.getProperty(MessageConst.PROPERTY_TRANSACTION_CHECK_TIMES) != null;
    }
}
