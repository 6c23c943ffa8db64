package dev.rmq.store;

import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Ends the transaction check of a demoted master. The new master repeats the check.
 *
 * <p>The check retries a failed write for a minute, without a pause. Its loop catches every
 * exception, so only an error ends it. The check then logs that error and returns.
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
                && Thread.currentThread().getName().equals("TransactionalMessageCheckService")) {
            throw new Error(
                    "the transaction check ends, because this broker is no longer the master");
        }
        return null;
    }
}
