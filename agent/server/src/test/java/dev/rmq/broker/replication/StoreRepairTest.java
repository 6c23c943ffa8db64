package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.broker.recovery.RecoveredFiles;
import dev.rmq.install.Internals;

import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/** Runs a replica's real store, and compares its queues with a list of the replicated messages. */
public class StoreRepairTest {
    private static final int QUEUES = 3;

    @TempDir Path root;

    private final List<MessageExt> log = new ArrayList<>();

    /** The master's next offset of each queue, before the first message of the list. */
    private final long[] firstOffsets = new long[QUEUES];

    private long logStart;
    private DefaultMessageStore store;
    private QueueOffsets offsets;
    private boolean repairs = true;

    @AfterEach
    public void stop() {
        store.shutdown();
    }

    @Test
    @Timeout(300)
    public void queuesMatchTheLogAfterRandomRestartsAndTruncations() throws Exception {
        Random random = new Random(1);
        start();
        for (int round = 0; round < 8; round++) {
            replicate(random.nextInt(QUEUES));
            confirm();
            int tail = 1 + random.nextInt(12);
            for (int i = 0; i < tail; i++) {
                replicate(random.nextInt(QUEUES));
            }

            if (random.nextBoolean()) {
                confirm();
                truncate(log.size() - 1 - random.nextInt(tail));
                replicate(0);
                replicate(0);
            }
            restart();

            confirm();
            assertEquals(expectedQueues(), storedQueues(), "round " + round);
        }
    }

    /** The last queue stays idle. A queue file has five entries, so some seeds fill their file. */
    @Test
    @Timeout(300)
    public void aLogThatLacksItsFirstFilesKeepsTheMastersOffsets() throws Exception {
        Random random = new Random(2);
        logStart = 3 << 20;
        start();
        replicate(0);
        confirm();
        for (int round = 0; round < 10; round++) {
            firstOffsets[2] += 1 + random.nextInt(7);
            assertTrue(offsets.seed("orders", 2, firstOffsets[2]));
            assertFalse(offsets.seed("orders", 2, firstOffsets[2] - 1));
            assertFalse(offsets.seed("orders", 0, 1000), "a queue with messages");
            if (random.nextBoolean()) {
                // The topic is deleted and created again.
                log.removeIf(message -> message.getQueueId() == 1);
                firstOffsets[1] = 0;
            }
            replicate(1);
            confirm();

            replicate(2);
            if (random.nextBoolean()) {
                confirm();
            } else {
                restart();
            }
            truncate(log.size() - 1);
            if (random.nextBoolean()) {
                restart();
            }
            assertEquals(expectedQueues(), storedQueues(), "round " + round);
        }

        replicate(2);
        confirm();
        assertEquals(expectedQueues(), storedQueues());
    }

    @Test
    @Timeout(60)
    public void aQueueFollowsAMasterWithLowerOffsets() throws Exception {
        start();
        for (int i = 0; i < 12; i++) {
            replicate(0);
        }
        log.subList(3, log.size()).clear();
        replicate(0);
        confirm();

        restart();

        assertEquals(expectedQueues(), storedQueues());
    }

    @Test
    @Timeout(60)
    public void rocketMqMisplacesTheMessagesOfARecreatedTopic() throws Exception {
        repairs = false;
        start();
        replicate(0);
        log.clear();
        replicate(0);

        confirm();

        assertNotEquals(expectedQueues(), storedQueues());
    }

    @Test
    @Timeout(60)
    public void rocketMqSkipsTheFirstUnconfirmedMessage() throws Exception {
        repairs = false;
        start();
        replicate(0);
        confirm();
        replicate(0);
        replicate(0);

        restart();

        confirm();
        assertNotEquals(expectedQueues(), storedQueues());
    }

    @Test
    @Timeout(60)
    public void rocketMqReadsTruncatedEntriesAgain() throws Exception {
        repairs = false;
        start();
        for (int queueId : Arrays.asList(0, 1, 1)) {
            replicate(queueId);
        }
        confirm();
        truncate(2);
        replicate(0);
        replicate(0);
        confirm();

        restart();

        assertNotEquals(expectedQueues(), storedQueues());
    }

    @Test
    @Timeout(60)
    public void queuesAreFlushedAfterATruncationAndAfterARestart() throws Exception {
        truncateUnflushedQueue();
        assertTrue(isFlushed());

        restart();
        assertTrue(isFlushed());
    }

    @Test
    @Timeout(60)
    public void rocketMqNeverFlushesATruncatedQueue() throws Exception {
        repairs = false;
        truncateUnflushedQueue();
        assertFalse(isFlushed());

        restart();
        assertFalse(isFlushed());
    }

    private void truncateUnflushedQueue() throws Exception {
        start();
        replicate(0);
        replicate(1);
        confirm();
        truncate(1);
    }

    /**
     * Flushes the first queue as before a checkpoint, and returns whether that reached the disk.
     */
    private boolean isFlushed() throws Exception {
        ConsumeQueueInterface queue = store.findConsumeQueue("orders", 0);
        queue.flush(0);
        Object files = Internals.read(queue, "store.ConsumeQueue#mappedFileQueue");
        return ((MappedFileQueue) files).getLastMappedFile().getLastFlushTime() > 0;
    }

    private void start() throws Exception {
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(root.toString());
        config.setStorePathEpochFile(root.toFile() + "/epochs");
        config.setMappedFileSizeCommitLog(1 << 20);
        config.setMappedFileSizeConsumeQueue(100);
        config.setFlushIntervalConsumeQueue(600_000);
        config.setMaxHashSlotNum(100);
        config.setMaxIndexNum(1000);
        config.setHaListenPort(0);
        config.setBrokerRole(BrokerRole.SLAVE);
        BrokerConfig broker = new BrokerConfig();
        broker.setEnableControllerMode(true);

        store = new DefaultMessageStore(config, null, null, broker, new ConcurrentHashMap<>());
        assertTrue(store.load());
        if (repairs) {
            RecoveredFiles.flushAfterKill(config.getStorePathRootDir());
            StoreRepair repair = new StoreRepair(store);
            repair.dropUnconfirmedEntries();
            repair.markQueuesUnflushed();
            offsets = new QueueOffsets(store);
        }
        store.start();
    }

    private void restart() throws Exception {
        store.shutdown();
        start();
    }

    private void replicate(int queueId) throws Exception {
        MessageExt message = new MessageExt();
        message.setTopic("orders");
        message.setBody(new byte[0]);
        message.setQueueId(queueId);
        message.setQueueOffset(expectedQueues().get(queueId).size());
        message.setCommitLogOffset(Math.max(logStart, store.getMaxPhyOffset()));
        message.setStoreTimestamp(System.currentTimeMillis());
        message.setBornHost(new InetSocketAddress("127.0.0.1", 1));
        message.setStoreHost(message.getBornHost());

        byte[] bytes = MessageDecoder.encode(message, false);
        assertTrue(store.appendToCommitLog(message.getCommitLogOffset(), bytes, 0, bytes.length));
        log.add(message);
    }

    private void confirm() throws InterruptedException {
        store.setConfirmOffset(store.getMaxPhyOffset());
        while (store.dispatchBehindBytes() > 0) {
            Thread.sleep(5);
        }
    }

    private void truncate(int kept) throws Exception {
        long previousEnd = store.getMaxPhyOffset();
        assertTrue(store.truncateFiles(log.get(kept).getCommitLogOffset()));
        log.subList(kept, log.size()).clear();
        if (repairs) {
            new StoreRepair(store).afterTruncation(previousEnd);
        }
    }

    private List<List<Long>> expectedQueues() {
        List<List<Long>> queues = new ArrayList<>();
        for (int queueId = 0; queueId < QUEUES; queueId++) {
            queues.add(new ArrayList<>(Collections.nCopies((int) firstOffsets[queueId], null)));
        }
        for (MessageExt message : log) {
            queues.get(message.getQueueId()).add(message.getCommitLogOffset());
        }
        return queues;
    }

    private List<List<Long>> storedQueues() {
        List<List<Long>> queues = new ArrayList<>();
        for (int queueId = 0; queueId < QUEUES; queueId++) {
            ConsumeQueueInterface queue = store.findConsumeQueue("orders", queueId);
            List<Long> positions = new ArrayList<>();
            for (long index = 0; index < queue.getMaxOffsetInQueue(); index++) {
                CqUnit entry = queue.get(index);
                positions.add(entry == null ? null : entry.getPos());
            }
            queues.add(positions);
        }
        return queues;
    }
}
