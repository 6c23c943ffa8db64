package dev.rmq.retention;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.RunningFlags;
import org.apache.rocketmq.store.hook.PutMessageHook;

/** Lets the POP consumers of RocketMQ 5, which write to the log, empty a full broker. */
final class Reserve implements PutMessageHook {
    /** How long the verdict of the last check counts, in case its thread has stopped. */
    private static final long VALID_MS = 5000;

    private final BrokerController broker;
    private final boolean mergesByConfig;
    private volatile long usableUntil = Long.MIN_VALUE;

    Reserve(BrokerController broker) {
        this.broker = broker;
        mergesByConfig = broker.getBrokerConfig().isEnablePopBufferMerge();
        broker.getMessageStore().getPutMessageHookList().add(0, this);
    }

    void update(boolean isRejecting, Disk disk) {
        boolean isUsable = isRejecting && disk.percent() < Disk.LAST_PERCENT;
        usableUntil = isUsable ? Retention.now() + VALID_MS : Long.MIN_VALUE;
        // A checkpoint and its acknowledgement can be larger than their message. In the buffer,
        // they
        // cancel each other, and the group's offset waits for that.
        broker.getBrokerConfig().setEnablePopBufferMerge(mergesByConfig || isRejecting);
    }

    @Override
    public String hookName() {
        return "rmqReserve";
    }

    /** RocketMQ sets this flag every ten seconds while the disk is more than 90 % full. */
    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        RunningFlags flags = broker.getMessageStore().getRunningFlags();
        if (!flags.isWriteable() && Retention.now() < usableUntil) {
            flags.getAndMakeDiskOK();
        }
        return null;
    }
}
