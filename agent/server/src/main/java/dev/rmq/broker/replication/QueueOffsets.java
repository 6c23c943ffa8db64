package dev.rmq.broker.replication;

import static org.apache.rocketmq.store.ConsumeQueue.CQ_STORE_UNIT_SIZE;

import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.rocksdb.RocksDBException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps each consume queue at the offsets that the master assigned.
 *
 * <p>RocketMQ ignores a message whose offset a queue has already used, as after a topic is deleted
 * and created again. It appends a message with a higher offset at the wrong position. Consumers
 * skip messages once that broker is elected.
 */
final class QueueOffsets implements CommitLogDispatcher {
    /**
     * An entry for a deleted message. RocketMQ's own padding has the size 2 GiB, and a queue that
     * ends with it ignores the log's first 2 GiB.
     */
    private static final byte[] PADDING =
            ByteBuffer.allocate(CQ_STORE_UNIT_SIZE).putInt(Long.BYTES, 1).array();

    private final DefaultMessageStore store;
    private final StoreRepair repair;
    private final List<CommitLogDispatcher> stock;

    /** Replaces the store's dispatchers, and calls them. The store must not have started. */
    QueueOffsets(DefaultMessageStore store) {
        this.store = store;
        repair = new StoreRepair(store);
        stock = new ArrayList<>(store.getDispatcherList());
        store.getDispatcherList().clear();
        store.getDispatcherList().add(this);
    }

    @Override
    public synchronized void dispatch(DispatchRequest message) throws RocksDBException {
        int type = MessageSysFlag.getTransactionValue(message.getSysFlag());
        if (type == MessageSysFlag.TRANSACTION_NOT_TYPE
                || type == MessageSysFlag.TRANSACTION_COMMIT_TYPE) {
            try {
                align(message);
            } catch (IOException e) {
                // RocketMQ logs only this type of exception, and dispatches the message again.
                throw new RocksDBException(e.toString());
            }
        }
        for (CommitLogDispatcher dispatcher : stock) {
            dispatcher.dispatch(message);
        }
    }

    /** A queue with a gap keeps its messages, and {@code rmq status} reports it. */
    private void align(DispatchRequest message) throws IOException {
        ConsumeQueue queue = find(message.getTopic(), message.getQueueId());
        long offset = message.getConsumeQueueOffset();
        if (queue == null
                || offset == queue.getMaxOffsetInQueue()
                || message.getCommitLogOffset() < queue.getMaxPhysicOffset()) {
            return;
        }
        if (offset <= queue.getMinOffsetInQueue() || isEmpty(queue)) {
            restart(queue, offset);
        } else if (offset < queue.getMaxOffsetInQueue()) {
            repair.truncate(queue, offset);
        }
    }

    /** Raises the next offset of a queue that has no message. Returns true if it was lower. */
    synchronized boolean seed(String topic, int queueId, long next) throws IOException {
        ConsumeQueue queue = find(topic, queueId);
        boolean isBehind = queue != null && queue.getMaxOffsetInQueue() < next && isEmpty(queue);
        if (isBehind) {
            restart(queue, next);
        }
        return isBehind;
    }

    /** The queue's minimum follows the deletion of a log file only after some seconds. */
    private boolean isEmpty(ConsumeQueue queue) {
        CqUnit last = queue.get(queue.getMaxOffsetInQueue() - 1);
        return last == null || last.getPos() < store.getMinPhyOffset();
    }

    /** Batch queues and queues in RocksDB have other formats. */
    private ConsumeQueue find(String topic, int queueId) {
        ConsumeQueueInterface queue = store.findConsumeQueue(topic, queueId);
        return queue instanceof ConsumeQueue ? (ConsumeQueue) queue : null;
    }

    /** Replaces a queue with one that has no message and this next offset, also on disk. */
    private void restart(ConsumeQueue queue, long next) throws IOException {
        MappedFileQueue files = repair.filesOf(queue);
        List<MappedFile> old = new ArrayList<>(files.getMappedFiles());
        queue.destroy();
        for (MappedFile file : old) {
            // RocketMQ keeps a file that another thread is reading or flushing.
            Files.deleteIfExists(Paths.get(file.getFileName()));
        }
        if (next == 0) {
            return;
        }

        long end = next * CQ_STORE_UNIT_SIZE;
        queue.setMinLogicOffset(end);
        MappedFile file = files.getLastMappedFile(end - CQ_STORE_UNIT_SIZE);
        if (file == null) {
            throw new IOException("cannot create a file for " + queue.getTopic());
        }
        files.setFlushedWhere(file.getFileFromOffset());
        ByteBuffer entries = ByteBuffer.allocate((int) (end - file.getFileFromOffset()));
        while (entries.hasRemaining()) {
            entries.put(PADDING);
        }
        file.appendMessage(entries.array());
        queue.flush(0);
    }
}
