package dev.rmq.broker.recovery;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.Pod;
import dev.rmq.agent.remoting.Client;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.BrokerPathConfigHelper;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.timer.TimerMessageStore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Paths;
import java.util.concurrent.locks.LockSupport;

/** Delivers the timer messages that RocketMQ would skip after a stop of more than seven days. */
@Since("5.1.4")
final class OverdueTimers {
    private static final long POLL_NANOS = 100_000_000;

    private OverdueTimers() {}

    static void install(BrokerController broker) throws IOException {
        resume(broker.getTimerMessageStore(), broker.getMessageStoreConfig());
    }

    /** Needs a timer that has recovered, but has not yet written its checkpoint. */
    static void resume(TimerMessageStore timer, MessageStoreConfig config) throws IOException {
        String path = BrokerPathConfigHelper.getTimerCheckPath(config.getStorePathRootDir());
        byte[] checkpoint = DurableFiles.read(Paths.get(path));
        long stoppedAt = checkpoint.length < Long.BYTES ? 0 : ByteBuffer.wrap(checkpoint).getLong();
        if (timer == null || stoppedAt <= 0 || stoppedAt >= timer.getCurrReadTimeMs()) {
            return;
        }

        long skippedUntil = timer.getCurrReadTimeMs();
        Pod.AGENT.log("delivering the timer messages of a long stop");
        timer.getTimerCheckpoint().setLastReadTimeMs(stoppedAt);
        timer.syncLastReadTimeMs();
        // The wheel is a ring, so a new timer could overwrite a slot that is still to be read.
        boolean wasStopped = config.isTimerStopEnqueue();
        config.setTimerStopEnqueue(true);
        Runnable resume =
                () -> {
                    while (timer.getCurrReadTimeMs() < skippedUntil) {
                        LockSupport.parkNanos(POLL_NANOS);
                    }
                    config.setTimerStopEnqueue(wasStopped);
                };
        Client.daemon(resume).start();
    }
}
