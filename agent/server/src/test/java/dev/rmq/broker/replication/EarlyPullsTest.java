package dev.rmq.broker.replication;

import static org.apache.rocketmq.store.GetMessageStatus.NO_MESSAGE_IN_QUEUE;
import static org.apache.rocketmq.store.GetMessageStatus.OFFSET_OVERFLOW_BADLY;
import static org.apache.rocketmq.store.GetMessageStatus.OFFSET_OVERFLOW_ONE;
import static org.apache.rocketmq.store.GetMessageStatus.OFFSET_RESET;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.rocketmq.broker.plugin.PullMessageResultHandler;
import org.apache.rocketmq.remoting.protocol.header.PullMessageRequestHeader;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.GetMessageStatus;
import org.apache.rocketmq.store.MessageStore;
import org.junit.jupiter.api.Test;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** The log has ten messages of the queue, and the store has answered with the offset 7. */
public class EarlyPullsTest {
    private String handled;

    @Test
    public void aPullOfAnUndispatchedOffsetWaitsThere() {
        assertEquals(OFFSET_OVERFLOW_ONE + " 8", pull(8, OFFSET_OVERFLOW_BADLY));
        assertEquals(OFFSET_OVERFLOW_ONE + " 10", pull(10, OFFSET_OVERFLOW_BADLY));
        assertEquals(OFFSET_OVERFLOW_ONE + " 1", pull(1, NO_MESSAGE_IN_QUEUE));
    }

    @Test
    public void anIllegalOffsetAndAResetAreStillCorrected() {
        assertEquals(OFFSET_OVERFLOW_BADLY + " 7", pull(11, OFFSET_OVERFLOW_BADLY));
        assertEquals(OFFSET_RESET + " 7", pull(9, OFFSET_RESET));
    }

    private String pull(long offset, GetMessageStatus status) {
        MessageStore store =
                fake(
                        MessageStore.class,
                        (proxy, method, arguments) -> (boolean) arguments[2] ? 7L : 10L);
        PullMessageResultHandler stock =
                fake(
                        PullMessageResultHandler.class,
                        (proxy, method, arguments) -> {
                            GetMessageResult seen = (GetMessageResult) arguments[0];
                            handled = seen.getStatus() + " " + seen.getNextBeginOffset();
                            return null;
                        });
        GetMessageResult result = new GetMessageResult();
        result.setStatus(status);
        result.setNextBeginOffset(7);
        PullMessageRequestHeader header = new PullMessageRequestHeader();
        header.setQueueId(0);
        header.setQueueOffset(offset);
        EarlyPulls.wrap(store, stock)
                .handle(result, null, header, null, null, null, true, null, null, null, 0);
        return handled;
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
