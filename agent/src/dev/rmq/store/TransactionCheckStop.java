package dev.rmq.store;

import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Ends the transaction check of a demoted master. The new master repeats the check.
 *
 * <p>The check retries a failed write for a minute, and the demotion waits for it. Only an
 * exception ends that loop.
 */
final class TransactionCheckStop implements PutMessageHook {
    private final GuardedHaService service;

    TransactionCheckStop(GuardedHaService service) {
        this.service = service;
    }

    @Override
    public String hookName() {
        return "rmqTransactionCheckStop";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        if (!service.isMaster()
                && TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC.equals(message.getTopic())) {
            throw new IllegalStateException("this broker is no longer the master");
        }
        return null;
    }
}
