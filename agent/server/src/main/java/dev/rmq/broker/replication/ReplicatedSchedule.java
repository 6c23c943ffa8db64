package dev.rmq.broker.replication;

import dev.rmq.agent.DurableFiles;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Paths;
import java.util.concurrent.Callable;

/**
 * Saves and publishes the progress of the delay levels only after the due messages are replicated.
 *
 * <p>Every master starts from the saved progress, so it skips no message that was truncated. The
 * due messages themselves need not wait.
 */
final class ReplicatedSchedule extends ScheduleMessageService {
    private final Callable<Boolean> awaitReplication;
    private volatile String replicated;

    ReplicatedSchedule(BrokerController broker, Callable<Boolean> awaitReplication) {
        super(broker);
        this.awaitReplication = awaitReplication;
        replicated = super.encode(true);
    }

    /** Reads the saved progress, or the master's. */
    @Override
    public void decode(String progress) {
        // RocketMQ would keep the levels that this progress does not list.
        getOffsetTable().clear();
        super.decode(progress);
        replicated = super.encode(true);
    }

    /** RocketMQ has just written the master's progress, and flushes neither it nor its backup. */
    @Override
    public boolean loadWhenSyncDelayOffset() {
        try {
            DurableFiles.flush(Paths.get(configFilePath() + ".bak"));
            DurableFiles.flush(Paths.get(configFilePath()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return super.loadWhenSyncDelayOffset();
    }

    @Override
    public String encode(boolean isPretty) {
        String current = super.encode(true);
        try {
            if (awaitReplication.call()) {
                replicated = current;
            }
        } catch (Exception interrupted) {
            Thread.currentThread().interrupt();
        }
        return replicated;
    }
}
