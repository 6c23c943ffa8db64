package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.Random;

/** In this model, progress N stands for writes up to the log offset N. */
public class CoveredProgressTest implements CoveredProgress.Replica {
    @TempDir Path root;

    private final TimerCheckpoint checkpoint = new TimerCheckpoint();
    private BrokerController broker;
    private CoveredProgress progress;
    private long ownEnd;
    private long flushLimit = Long.MAX_VALUE;
    private long masterEnd;
    private boolean isCopying;

    @BeforeEach
    public void setUp() throws Exception {
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(Files.createTempDirectory(root, "").toString());
        Object store =
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {MessageStore.class},
                        (proxy, method, arguments) -> {
                            if (method.getReturnType() == MessageStoreConfig.class) {
                                return config;
                            }
                            if (method.getName().equals("getFlushedWhere")) {
                                return Math.min(ownEnd, flushLimit);
                            }
                            return method.getName().startsWith("getMax") ? ownEnd : 0L;
                        });
        broker =
                new BrokerController(
                        new BrokerConfig(),
                        new NettyServerConfig(),
                        new NettyClientConfig(),
                        config) {
                    private final ReplicatedSchedule schedule =
                            new ReplicatedSchedule(this, () -> false);

                    @Override
                    public MessageStore getMessageStore() {
                        return (MessageStore) store;
                    }

                    @Override
                    public ScheduleMessageService getScheduleMessageService() {
                        return schedule;
                    }
                };
        ownEnd = 0;
        isCopying = true;
        copyProgress(0);
        progress =
                new CoveredProgress(
                        broker, new ReplicatedTimers(null, null, checkpoint, () -> {}), this);
        progress.onDemoted();
    }

    @Test
    public void onlyALastingFailureIsReported() {
        PrintStream stdout = System.out;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setOut(new PrintStream(log));
        try {
            masterEnd = -1;
            for (int second = 0; second < 30; second++) {
                assertEquals(second > 21, log.toString().contains("no answer"));
                progress.poll();
            }
        } finally {
            System.setOut(stdout);
        }
    }

    @Override
    public boolean isCopying() {
        return isCopying;
    }

    @Override
    public long masterEnd() throws IOException {
        if (masterEnd < 0) {
            throw new IOException("no answer");
        }
        return masterEnd;
    }

    private void copyProgress(long value) {
        masterEnd = value;
        checkpoint.setLastReadTimeMs(value);
        broker.getConsumerOffsetManager().commitOffset("master", "g", "t", 0, value);
        broker.getScheduleMessageService().decode("{\"offsetTable\":{\"1\":" + value + "}}");
    }

    /** Returns the progress, which must be the same for all three kinds. */
    private long elect(boolean isRebuilt) {
        progress.onElected(isRebuilt);
        long offset = broker.getConsumerOffsetManager().queryOffset("g", "t", 0);
        assertEquals(offset, checkpoint.getLastReadTimeMs());
        assertEquals(offset, (long) broker.getScheduleMessageService().getOffsetTable().get(1));
        return offset;
    }

    @Test
    public void aRebuildReturnsToRecentProgressThatTheLogCovers() throws Exception {
        for (int seed = 0; seed < 10; seed++) {
            setUp();
            Random random = new Random(seed);
            int lagsFrom = 20 + random.nextInt(30);
            for (int second = 1; second <= 60; second++) {
                copyProgress(second);
                if (second < lagsFrom) {
                    ownEnd = Math.max(ownEnd, second - random.nextInt(3));
                }
                isCopying = second < lagsFrom || random.nextBoolean();
                progress.poll();
            }

            long rewound = elect(true);
            assertTrue(rewound <= ownEnd && rewound >= ownEnd - 15, rewound + " for " + ownEnd);
        }
    }

    @Test
    public void progressWaitsUntilItsLogIsFlushed() {
        ownEnd = 9;
        flushLimit = 8;
        copyProgress(9);
        progress.poll();
        progress.poll();
        assertEquals(0, elect(true));
    }

    @Test
    public void anEmptyOrTruncatedFileRepeatsEverything() throws Exception {
        Path file = Paths.get(broker.getMessageStoreConfig().getStorePathRootDir(), "rmq-progress");
        ownEnd = 9;
        copyProgress(9);
        progress.poll();
        progress.poll();
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            copyProgress(9);
            checkpoint.setMasterTimerQueueOffset(9);
            Files.write(file, Arrays.copyOf(whole, length));
            progress.onElected(true);
            assertEquals(0, broker.getConsumerOffsetManager().queryOffset("g", "t", 0));
            assertEquals(0, checkpoint.getMasterTimerQueueOffset());
            assertTrue(broker.getScheduleMessageService().getOffsetTable().isEmpty());
        }
    }

    @Test
    public void aMasterKeepsItsOwnProgress() {
        ownEnd = 9;
        copyProgress(9);
        assertEquals(9, elect(false));
        assertEquals(9, elect(true));
    }

    @Test
    public void anOffsetThatWasNeverCoveredReturnsToTheStartOfItsQueue() {
        ownEnd = 9;
        broker.getConsumerOffsetManager().commitOffset("master", "new", "t", 0, 5);
        elect(true);
        assertEquals(0, broker.getConsumerOffsetManager().queryOffset("new", "t", 0));
    }

    @Test
    public void anOffsetOfAMasterEndsWithItsQueue() {
        progress.onElected(false);
        ownEnd = 4;
        copyProgress(9);
        progress.onElected(true);
        assertEquals(4, broker.getConsumerOffsetManager().queryOffset("g", "t", 0));
    }
}
