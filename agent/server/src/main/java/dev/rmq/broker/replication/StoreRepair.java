package dev.rmq.broker.replication;

import dev.rmq.install.Internals;

import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keeps the commit log and the consume queues consistent across restarts and truncations.
 *
 * <p>A queue with a missing or a surplus entry stays wrong. Once its broker is elected, it assigns
 * queue offsets that the other brokers have already used, and consumers skip those messages.
 */
final class StoreRepair {
    private static final int ENTRY_BYTES = ConsumeQueue.CQ_STORE_UNIT_SIZE;

    private final DefaultMessageStore store;

    StoreRepair(DefaultMessageStore store) {
        this.store = store;
    }

    /**
     * After a clean stop, recovery dispatches the unconfirmed messages except the first. The store
     * dispatches all of them again once they are confirmed. Call this before the store starts.
     */
    void dropUnconfirmedEntries() throws IOException {
        long confirmed = store.getConfirmOffset();
        if (confirmed < 0) {
            return;
        }

        for (ConsumeQueue queue : queues()) {
            dropEntriesFrom(queue, confirmed);
        }
        eraseEntriesFrom(confirmed);
        store.recoverTopicQueueTable();
    }

    /**
     * Truncation and recovery mark every remaining queue entry as flushed. The checkpoint would
     * then pass entries that are only in the page cache, and a power loss would lose them for good.
     */
    void markQueuesUnflushed() {
        for (ConsumeQueue queue : queues()) {
            MappedFileQueue queueFiles = filesOf(queue);
            MappedFile last = queueFiles.getLastMappedFile();
            if (last != null) {
                last.setFlushedPosition(0);
                queueFiles.setFlushedWhere(
                        Math.min(queueFiles.getFlushedWhere(), last.getFileFromOffset()));
            }
        }
    }

    /**
     * RocketMQ truncates the log and the queues in memory only. The next start would read the rest
     * again, and take it for messages of the new master.
     */
    void afterTruncation(long previousEnd) throws IOException {
        long end = store.getMaxPhyOffset();
        MappedFile log = store.getCommitLog().getMappedFileQueue().getLastMappedFile();
        if (log == null || previousEnd <= end) {
            return;
        }

        markQueuesUnflushed();
        erase(log, (int) Math.min(previousEnd - log.getFileFromOffset(), log.getFileSize()));
        eraseEntriesFrom(end);
    }

    /** The dispatch thread can be running. It writes only entries that point below {@code end}. */
    private void eraseEntriesFrom(long end) throws IOException {
        for (ConsumeQueue queue : queues()) {
            MappedFile file = filesOf(queue).getLastMappedFile();
            if (file != null && file.hold()) {
                try {
                    eraseTail(file, end);
                } finally {
                    file.release();
                }
            }
        }
    }

    /** Makes {@code next} the queue's next offset, and erases the later entries on disk. */
    void truncate(ConsumeQueue queue, long next) throws IOException {
        MappedFileQueue queueFiles = filesOf(queue);
        cut(queueFiles, next);
        eraseTail(queueFiles.getLastMappedFile(), 0);
    }

    private static void cut(MappedFileQueue queueFiles, long next) {
        queueFiles.truncateDirtyFiles(next * ENTRY_BYTES);
        queueFiles.setFlushedWhere(Math.min(queueFiles.getFlushedWhere(), next * ENTRY_BYTES));
    }

    private static void eraseTail(MappedFile file, long end) throws IOException {
        ByteBuffer entries = file.sliceByteBuffer();
        int from = file.getWrotePosition();
        int to = from;
        while (to < file.getFileSize()
                && entries.getInt(to + Long.BYTES) > 0
                && entries.getLong(to) >= end) {
            to += ENTRY_BYTES;
        }

        if (to > from) {
            erase(file, to);
        }
    }

    /** Writes zeros from the file's write position. */
    private static void erase(MappedFile file, int to) throws IOException {
        byte[] zeros = new byte[1 << 16];
        int from = file.getWrotePosition();

        // An interrupt would close the store's own channel.
        try (RandomAccessFile output = new RandomAccessFile(file.getFileName(), "rw")) {
            output.seek(from);
            for (int left = to - from; left > 0; left -= zeros.length) {
                output.write(zeros, 0, Math.min(left, zeros.length));
            }
            output.getFD().sync();
        }
    }

    private void dropEntriesFrom(ConsumeQueue queue, long end) {
        long kept = queue.getMaxOffsetInQueue();
        while (kept > queue.getMinOffsetInQueue() && isSurplus(queue.get(kept - 1), end)) {
            kept--;
        }

        if (kept < queue.getMaxOffsetInQueue()) {
            MappedFileQueue queueFiles = filesOf(queue);
            if (isPadding(queueFiles, kept - 1)) {
                // The padding can stand in for the skipped message.
                queue.destroy();
                return;
            }
            cut(queueFiles, kept);
        }
        queue.setMaxPhysicOffset(Math.min(queue.getMaxPhysicOffset(), end));
    }

    /** RocketMQ's truncation counts the first entry of a file even if it is empty. */
    private static boolean isSurplus(CqUnit entry, long end) {
        return entry != null && (entry.getSize() == 0 || entry.getPos() >= end);
    }

    /** RocketMQ pads a new queue whose first message does not have offset 0. */
    private static boolean isPadding(MappedFileQueue queueFiles, long index) {
        MappedFile first = queueFiles.getFirstMappedFile();
        long position = index * ENTRY_BYTES - first.getFileFromOffset();
        return position >= 0
                && position < first.getFileSize()
                && first.sliceByteBuffer().getInt((int) position + Long.BYTES) == Integer.MAX_VALUE;
    }

    MappedFileQueue filesOf(ConsumeQueue queue) {
        return Internals.read(queue, "store.ConsumeQueue#mappedFileQueue");
    }

    /** Batch queues and queues in RocksDB have other formats. */
    private List<ConsumeQueue> queues() {
        List<ConsumeQueue> queues = new ArrayList<>();
        for (Map<Integer, ConsumeQueueInterface> topic : store.getConsumeQueueTable().values()) {
            for (ConsumeQueueInterface queue : topic.values()) {
                if (queue instanceof ConsumeQueue) {
                    queues.add((ConsumeQueue) queue);
                }
            }
        }
        return queues;
    }
}
