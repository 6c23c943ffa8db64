package dev.rmq.store;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.Test;

public class ReplicatedRetriesTest {
    private final MessageStoreConfig config = new MessageStoreConfig();

    private boolean waits(String threadName) throws InterruptedException {
        MessageExt message = new MessageExt();
        message.setTopic("orders");
        message.setWaitStoreMsgOK(false);
        ReplicatedRetries hook = new ReplicatedRetries(config);
        Thread thread = new Thread(() -> hook.executeBeforePutMessage(message), threadName);
        thread.start();
        thread.join();
        return message.isWaitStoreMsgOK();
    }

    @Test
    public void aDueMessageWaitsUnlessAFailureWouldDiscardIt() throws InterruptedException {
        assertTrue(waits("ScheduleMessageTimerThread_1"));
        assertFalse(waits("SendMessageThread_1"));
        config.setEnableScheduleAsyncDeliver(true);
        assertFalse(waits("ScheduleMessageTimerThread_1"));
    }
}
