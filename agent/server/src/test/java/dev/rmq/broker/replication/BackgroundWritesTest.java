package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.AppendMessageStatus;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;

@Timeout(30)
public class BackgroundWritesTest {

    private final FakeReplication replication = new FakeReplication();
    private final SynchronousQueue<PutMessageResult> results = new SynchronousQueue<>();
    private volatile boolean isStopped;
    private final BackgroundWrites hook =
            new BackgroundWrites("Service_", () -> isStopped, this::put, replication);

    private PutMessageResult put(MessageExtBrokerInner message) {
        assertNull(hook.executeBeforePutMessage(message));
        try {
            return results.take();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private FutureTask<PutMessageResult> write(String threadName) {
        FutureTask<PutMessageResult> task =
                new FutureTask<>(() -> hook.executeBeforePutMessage(new MessageExtBrokerInner()));
        new Thread(task, threadName).start();
        return task;
    }

    /** Blocks until the hook writes the message again. */
    private void respond(PutMessageStatus status, boolean isAppended) throws InterruptedException {
        AppendMessageResult appended = new AppendMessageResult(AppendMessageStatus.PUT_OK);
        results.put(new PutMessageResult(status, isAppended ? appended : null));
    }

    @Test
    public void aRejectedWriteIsRepeatedAndAnAppendedOneIsAwaited() throws Exception {
        FutureTask<PutMessageResult> write = write("Service_1");
        respond(PutMessageStatus.IN_SYNC_REPLICAS_NOT_ENOUGH, false);
        respond(PutMessageStatus.SERVICE_NOT_AVAILABLE, false);
        respond(PutMessageStatus.IN_SYNC_REPLICAS_NOT_ENOUGH, true);
        replication.pending.take().complete(false);
        replication.pending.take().complete(true);
        assertEquals(PutMessageStatus.PUT_OK, write.get().getPutMessageStatus());
    }

    @Test
    public void aWriteOfAnEarlierEpochIsRepeated() throws Exception {
        FutureTask<PutMessageResult> write = write("Service_1");
        respond(PutMessageStatus.IN_SYNC_REPLICAS_NOT_ENOUGH, true);
        CompletableFuture<Boolean> confirmation = replication.pending.take();
        replication.epoch++;
        confirmation.complete(false);
        respond(PutMessageStatus.PUT_OK, true);
        assertEquals(PutMessageStatus.PUT_OK, write.get().getPutMessageStatus());
    }

    @Test
    public void aStoppedServiceGetsAnErrorInsteadOfAResult() throws Exception {
        FutureTask<PutMessageResult> write = write("Service_1");
        respond(PutMessageStatus.IN_SYNC_REPLICAS_NOT_ENOUGH, true);
        CompletableFuture<Boolean> confirmation = replication.pending.take();
        isStopped = true;
        confirmation.complete(false);
        Throwable cause = assertThrows(ExecutionException.class, write::get).getCause();
        assertEquals(Error.class, cause.getClass());
    }

    @Test
    public void illegalMessagesAndOtherThreadsDoNotWait() throws Exception {
        assertNull(write("SendMessageThread_1").get());
        FutureTask<PutMessageResult> write = write("Service_1");
        respond(PutMessageStatus.MESSAGE_ILLEGAL, false);
        assertEquals(PutMessageStatus.MESSAGE_ILLEGAL, write.get().getPutMessageStatus());
    }
}
