package dev.rmq.broker.replication;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.timer.TimerCheckpoint;

import java.nio.ByteBuffer;
import java.util.concurrent.Callable;

/**
 * Keeps the progress of timer messages from getting ahead of the replicated commit log.
 *
 * <p>Replicas copy that progress separately, and a demotion truncates only the log. A broker that
 * is elected afterwards would skip the due messages that it lacks.
 */
final class ReplicatedTimers implements NettyRequestProcessor {
    private final NettyRequestProcessor stock;
    private final Callable<Boolean> awaitReplication;
    private final TimerCheckpoint checkpoint;
    private final Runnable onRewind;

    /** The master's last progress whose due messages are replicated. Null on a replica. */
    private TimerCheckpoint replicated;

    /** {@code checkpoint} is null if timers are disabled. */
    ReplicatedTimers(
            NettyRequestProcessor stock,
            Callable<Boolean> awaitReplication,
            TimerCheckpoint checkpoint,
            Runnable onRewind) {
        this.stock = stock;
        this.awaitReplication = awaitReplication;
        this.checkpoint = checkpoint;
        this.onRewind = onRewind;
    }

    synchronized void onElected() {
        if (checkpoint != null) {
            replicated = decode(TimerCheckpoint.encode(checkpoint).array());
        }
    }

    synchronized void onDemoted() {
        if (replicated != null) {
            rewind(replicated.getLastReadTimeMs(), replicated.getMasterTimerQueueOffset());
            replicated = null;
        }
    }

    /** Returns the present progress as one line, which is empty if timers are disabled. */
    String progress() {
        return checkpoint == null
                ? ""
                : checkpoint.getLastReadTimeMs() + " " + checkpoint.getMasterTimerQueueOffset();
    }

    /** Returns to a result of {@link #progress}, and saves it. */
    void rewind(String progress) {
        if (checkpoint != null && !progress.isEmpty()) {
            String[] numbers = progress.split(" ");
            rewind(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
            checkpoint.flush();
        }
    }

    private void rewind(long readTimeMillis, long queueOffset) {
        checkpoint.setLastReadTimeMs(readTimeMillis);
        checkpoint.setMasterTimerQueueOffset(queueOffset);
        onRewind.run();
    }

    /** Handles a replica's request for the progress. */
    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request)
            throws Exception {
        RemotingCommand progress = stock.processRequest(context, request);
        if (!awaitReplication.call()) {
            return RemotingCommand.createResponseCommand(
                    ResponseCode.SERVICE_NOT_AVAILABLE, "due messages are not replicated yet");
        }
        synchronized (this) {
            if (replicated != null && progress.getCode() == ResponseCode.SUCCESS) {
                replicated = decode(progress.getBody());
            }
        }
        return progress;
    }

    private static TimerCheckpoint decode(byte[] bytes) {
        return TimerCheckpoint.decode(ByteBuffer.wrap(bytes));
    }

    @Override
    public boolean rejectRequest() {
        return stock.rejectRequest();
    }
}
