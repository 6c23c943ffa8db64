package dev.rmq.broker.tuning;

import dev.rmq.agent.Background;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.MessageQueueOpContext;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl;

import java.util.Collection;

/**
 * Keeps RocketMQ's {@code TransactionalOpBatchService} from spinning (apache/rocketmq issue 10966).
 *
 * <p>That thread sleeps until the oldest batch is due, even if the batch is empty. An empty batch
 * is never written, so it stays due from a broker's last transaction until its next one.
 */
@Since("5.1.0")
final class IdleTransactions {
    private final Collection<MessageQueueOpContext> batches;

    IdleTransactions(Collection<MessageQueueOpContext> batches) {
        this.batches = batches;
    }

    static void install(BrokerController broker) {
        Object service = broker.getTransactionalMessageService();
        if (!(service instanceof TransactionalMessageServiceImpl)) {
            return;
        }
        Collection<MessageQueueOpContext> batches =
                ((TransactionalMessageServiceImpl) service).getDeleteContext().values();
        long period = Math.max(10, broker.getBrokerConfig().getTransactionOpBatchInterval() / 3);
        Background.repeat("rmq-transactions", period, new IdleTransactions(batches)::run);
    }

    void run() {
        for (MessageQueueOpContext batch : batches) {
            if (batch.getContextQueue().isEmpty()) {
                batch.setLastWriteTimestamp(System.currentTimeMillis());
            }
        }
    }
}
