package dev.rmq.forward;

import org.apache.rocketmq.broker.transaction.queue.MessageQueueOpContext;

import java.util.Collection;
import java.util.TimerTask;

/**
 * Keeps RocketMQ's {@code TransactionalOpBatchService} from spinning (apache/rocketmq issue 10966).
 *
 * <p>That thread sleeps until the oldest batch is due, even if the batch is empty. An empty batch
 * is never written, so it stays due. This happens on every master that starts to forward after a
 * transaction.
 */
final class IdleTransactions extends TimerTask {
    private final Collection<MessageQueueOpContext> batches;

    IdleTransactions(Collection<MessageQueueOpContext> batches) {
        this.batches = batches;
    }

    @Override
    public void run() {
        for (MessageQueueOpContext batch : batches) {
            if (batch.getContextQueue().isEmpty()) {
                batch.setLastWriteTimestamp(System.currentTimeMillis());
            }
        }
    }
}
