package dev.rmq.broker.replication;

import dev.rmq.install.Installer;
import dev.rmq.install.Since;
import dev.rmq.install.Threads;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Makes a client's message wait for replication, even if it has the property {@code WAIT=false}.
 *
 * <p>That property skips replication and the fence. rocketmq-spring 2.0.0 to 2.2.1 sets it on every
 * message. A transaction commit inherits it, as does a message that a consumer sends again.
 */
@Since("5.1.0")
final class ClientWrites implements PutMessageHook {
    /** 30 s, with the default delay levels. */
    private static final int MAX_RESEND_DELAY_LEVEL = 4;

    private final boolean hasRetryProcessor;

    /**
     * Creates the hook.
     *
     * @param hasRetryProcessor false leaves retries unchanged: only {@link RetryProcessor} can
     *     reject one safely, because the Go client takes any response for a success
     */
    ClientWrites(boolean hasRetryProcessor) {
        this.hasRetryProcessor = hasRetryProcessor;
    }

    static void install(BrokerController broker) {
        boolean hasGuard = Installer.isInstalled("ReplicationGuard");
        // A later hook replaces the topic of a delayed message.
        broker.getMessageStore().getPutMessageHookList().add(0, new ClientWrites(hasGuard));
    }

    @Override
    public String hookName() {
        return "rmqClientWrites";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        String thread = Thread.currentThread().getName();
        String topic = message.getTopic();
        if (topic.startsWith(MixAll.DLQ_GROUP_TOPIC_PREFIX)
                || topic.startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX)) {
            if (hasRetryProcessor) {
                protectRetry(message, thread);
            }
        } else if (thread.startsWith(Threads.SEND)
                || thread.startsWith(Threads.COMMIT)
                || thread.startsWith(Threads.REPLY)) {
            message.setWaitStoreMsgOK(true);
        }
        return null;
    }

    private static void protectRetry(MessageExt message, String thread) {
        // RetryProcessor and ReplicatedSchedule wait for replication without blocking.
        if (thread.startsWith(RetryProcessor.THREAD_PREFIX) || Threads.deliversDelays(thread)) {
            return;
        }
        message.setWaitStoreMsgOK(true);

        // After a failed retry request, a Java consumer sends the message like a new one. It adds
        // one delay level for each of its local attempts, which reaches 2 h in an outage of 75 s.
        if (thread.startsWith(Threads.SEND)
                && message.getDelayTimeLevel() > MAX_RESEND_DELAY_LEVEL) {
            message.setDelayTimeLevel(MAX_RESEND_DELAY_LEVEL);
        }
    }
}
