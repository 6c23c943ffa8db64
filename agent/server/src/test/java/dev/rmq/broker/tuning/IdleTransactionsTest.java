package dev.rmq.broker.tuning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.rocketmq.broker.transaction.queue.MessageQueueOpContext;
import org.junit.jupiter.api.Test;

import java.util.Arrays;

public class IdleTransactionsTest {
    @Test
    public void postponesOnlyEmptyBatches() {
        MessageQueueOpContext empty = new MessageQueueOpContext(1, 10);
        MessageQueueOpContext waiting = new MessageQueueOpContext(1, 10);
        waiting.getContextQueue().add("7,");
        long before = System.currentTimeMillis();
        new IdleTransactions(Arrays.asList(empty, waiting)).run();
        assertTrue(empty.getLastWriteTimestamp() >= before);
        assertEquals(1, waiting.getLastWriteTimestamp());
    }
}
