package dev.rmq.store;

import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Makes a retry or dead letter wait for replication if a consumer sends it like a new message.
 *
 * <p>Java consumers do that after a failed retry request. The message can have inherited a property
 * that skips replication.
 */
final class ReplicatedRetries implements PutMessageHook {
    @Override
    public String hookName() {
        return "rmqReplicatedRetries";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        String topic = message.getTopic();
        if (topic.startsWith(MixAll.DLQ_GROUP_TOPIC_PREFIX)
                || topic.startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX)) {
            String thread = Thread.currentThread().getName();
            // RetryProcessor and ReplicatedSchedule wait for replication without blocking.
            if (!thread.startsWith(RetryProcessor.THREAD_PREFIX)
                    && !thread.startsWith("ScheduleMessage")) {
                message.setWaitStoreMsgOK(true);
            }
        }
        return null;
    }
}
