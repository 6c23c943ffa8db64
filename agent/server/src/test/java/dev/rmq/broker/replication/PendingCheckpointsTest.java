package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.jupiter.api.Test;

public class PendingCheckpointsTest {
    private final FakeReplication replication = new FakeReplication();
    private boolean isFull;
    private final PendingCheckpoints checkpoints =
            new PendingCheckpoints(replication, () -> isFull);

    private Thread write(String threadName) {
        Thread thread =
                new Thread(() -> checkpoints.executeBeforePutMessage(new MessageExt()), threadName);
        thread.start();
        return thread;
    }

    private void request(int code) {
        checkpoints.doBeforeRequest("", RemotingCommand.createRequestCommand(code, null));
    }

    @Test
    public void onlyTheScanWaitsForReplicas() throws InterruptedException {
        replication.lacksReplicas = true;
        Thread scan = write("PopBufferMergeService");
        Thread pop = write("PullMessageThread_1");
        pop.join(30_000);
        scan.join(300);
        assertFalse(pop.isAlive());
        assertTrue(scan.isAlive());

        replication.lacksReplicas = false;
        scan.join(30_000);
        assertFalse(scan.isAlive());
    }

    @Test
    public void aFullBufferRejectsPopRequestsOnlyWithoutReplicas() {
        replication.lacksReplicas = true;
        request(RequestCode.POP_MESSAGE);

        isFull = true;
        request(RequestCode.PULL_MESSAGE);
        assertThrows(AbortProcessException.class, () -> request(RequestCode.POP_MESSAGE));

        replication.lacksReplicas = false;
        request(RequestCode.POP_MESSAGE);
    }
}
