package dev.rmq.store;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.apache.rocketmq.common.message.MessageExt;
import org.junit.Test;

public class ReplicatedRetriesTest {
    private static boolean waits(String topic, String threadName) throws InterruptedException {
        MessageExt message = new MessageExt();
        message.setTopic(topic);
        message.setWaitStoreMsgOK(false);
        Thread thread =
                new Thread(
                        () -> new ReplicatedRetries().executeBeforePutMessage(message), threadName);
        thread.start();
        thread.join();
        return message.isWaitStoreMsgOK();
    }

    @Test
    public void aRetryWaitsUnlessItsWriterWaitsForIt() throws InterruptedException {
        assertTrue(waits("%RETRY%billing", "SendMessageThread_1"));
        assertTrue(waits("%DLQ%billing", "SendMessageThread_1"));
        assertFalse(waits("orders", "SendMessageThread_1"));
        assertFalse(waits("%RETRY%billing", "ScheduleMessageTimerThread_1"));
        assertFalse(waits("%RETRY%billing", RetryProcessor.THREAD_PREFIX + 1));
    }
}
