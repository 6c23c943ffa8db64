package dev.rmq.broker.replication;

import dev.rmq.install.RequestHook;
import dev.rmq.install.Threads;

import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Bounds the cost of POP checkpoints that a master cannot store, because it lacks replicas.
 *
 * <p>RocketMQ retries and logs each of them every 5 ms, and adds one for each POP response.
 */
final class PendingCheckpoints implements PutMessageHook, RequestHook {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Replication replication;
    private final BooleanSupplier isBufferFull;

    PendingCheckpoints(Replication replication, BooleanSupplier isBufferFull) {
        this.replication = replication;
        this.isBufferFull = isBufferFull;
    }

    @Override
    public String hookName() {
        return "rmqPendingCheckpoints";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        if (Thread.currentThread().getName().equals(Threads.CHECKPOINTS)) {
            while (isBlocked()) {
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
        return null;
    }

    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        if (request.getCode() == RequestCode.POP_MESSAGE
                && isBufferFull.getAsBoolean()
                && isBlocked()) {
            throw new AbortProcessException(
                    ResponseCode.SYSTEM_BUSY, "too many POP checkpoints wait for a replica");
        }
    }

    private boolean isBlocked() {
        return replication.isMaster() && replication.lacksReplicas();
    }
}
