package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.Test;

public class ClientWritesTest {
    private static final String SEND = "SendMessageThread_1";
    private static final String SCHEDULE = "ScheduleMessageTimerThread_1";
    private static final String RETRY = "%RETRY%billing";

    /** Passes a message with WAIT=false and the last delay level through the hook. */
    private static MessageExt put(boolean hasGuard, String topic, String threadName)
            throws InterruptedException {
        MessageExt message = new MessageExt();
        message.setTopic(topic);
        message.setWaitStoreMsgOK(false);
        message.setDelayTimeLevel(18);
        ClientWrites hook = new ClientWrites(hasGuard);
        Thread thread = new Thread(() -> hook.executeBeforePutMessage(message), threadName);
        thread.start();
        thread.join();
        return message;
    }

    @Test
    public void sendsAndCommitsWaitInEveryMode() throws InterruptedException {
        for (boolean hasGuard : new boolean[] {true, false}) {
            assertTrue(put(hasGuard, "orders", SEND).isWaitStoreMsgOK());
            assertTrue(put(hasGuard, "orders", "EndTransactionThread_1").isWaitStoreMsgOK());
            assertFalse(put(hasGuard, "orders", SCHEDULE).isWaitStoreMsgOK());
        }
    }

    @Test
    public void aRetryWaitsUnlessItsWriterWaitsForIt() throws InterruptedException {
        assertTrue(put(true, RETRY, SEND).isWaitStoreMsgOK());
        assertTrue(put(true, "%DLQ%billing", SEND).isWaitStoreMsgOK());
        assertFalse(put(true, RETRY, SCHEDULE).isWaitStoreMsgOK());
        assertFalse(put(true, RETRY, RetryProcessor.THREAD_PREFIX + 1).isWaitStoreMsgOK());
    }

    @Test
    public void withoutTheGuardARetryIsNeverRejected() throws InterruptedException {
        assertFalse(put(false, RETRY, SEND).isWaitStoreMsgOK());
    }

    @Test
    public void onlyAResentRetryHasItsDelayShortened() throws InterruptedException {
        assertEquals(4, put(true, RETRY, SEND).getDelayTimeLevel());
        assertEquals(18, put(true, RETRY, RetryProcessor.THREAD_PREFIX + 1).getDelayTimeLevel());
        assertEquals(18, put(true, "orders", SEND).getDelayTimeLevel());
        assertEquals(18, put(false, RETRY, SEND).getDelayTimeLevel());
    }
}
