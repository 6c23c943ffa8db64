package dev.rmq.store;

import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Makes retries, dead letters and due delayed messages wait for replication, like other messages.
 *
 * <p>RocketMQ confirms them at once, even on a fenced master. The consumer then commits its offset,
 * and a failover loses the message.
 */
final class ReplicatedRetries implements PutMessageHook {
    private final MessageStoreConfig config;

    ReplicatedRetries(MessageStoreConfig config) {
        this.config = config;
    }

    @Override
    public String hookName() {
        return "rmqReplicatedRetries";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        String topic = message.getTopic();
        // A retry is stored again, without a delay level, when it is due. Asynchronous delivery
        // discards it after a few failed attempts, so that write must not fail.
        if (topic.startsWith(MixAll.DLQ_GROUP_TOPIC_PREFIX)
                || topic.startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX)
                        && (message.getDelayTimeLevel() > 0
                                || !config.isEnableScheduleAsyncDeliver())) {
            message.setWaitStoreMsgOK(true);
        }
        // A demotion truncates the commit log, but not this broker's progress of each delay level.
        if (!config.isEnableScheduleAsyncDeliver()
                && Thread.currentThread().getName().startsWith("ScheduleMessageTimerThread_")) {
            message.setWaitStoreMsgOK(true);
        }
        return null;
    }
}
