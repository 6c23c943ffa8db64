package dev.rmq.broker.retention;

import dev.rmq.agent.DurableFiles;
import dev.rmq.broker.BrokerRepairs;
import dev.rmq.install.Internals;
import dev.rmq.install.Version;

import io.openmessaging.storage.dledger.store.file.DLedgerMmapFileStore;
import io.openmessaging.storage.dledger.store.file.MmapFile;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageLock;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.RunningFlags;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.dledger.DLedgerCommitLog;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** RocketMQ's commit log, whose files DLedger keeps in a list of its own. */
final class LogFiles implements Log {
    /** RocketMQ unmaps a file after this time, even if a reader has not released it. */
    private static final long FORCE_MS = 120_000;

    /** A queue that fills a file between two flushes is flushed by RocketMQ every second. */
    private static final int MAX_FLUSHES = 3;

    private static final int SETTLE_POLLS = 100;
    private static final long POLL_NANOS = 50_000_000;

    /** DLedger rejects every write above 95 %. */
    private static final int RAFT_TOP_PERCENT = 94;

    /** The queues and the index must still be able to grow. */
    private static final int TOP_PERCENT = 99;

    private static final String FLUSH_QUEUE = "store.queue.FileQueueLifeCycle#flush(1)";
    private static final String MESSAGE = "common.message.MessageExtBrokerInner#";

    final PutMessageLock writeLock;
    final boolean hasEpochs;

    private final MessageStore store;
    private final MessageStoreConfig config;
    private final CommitLog log;
    private final DLedgerMmapFileStore raftStore;
    private final RunningFlags flags;
    private final List<?> files;

    /** The queues by topic and ID. */
    final Map<String, Map<Integer, ?>> queues;

    /** The queue entries of all messages before this position are on disk. */
    private long queuesFlushed;

    LogFiles(BrokerController broker) {
        hasEpochs =
                Version.IS_5
                        && Boolean.parseBoolean(
                                BrokerRepairs.settings(broker).getProperty("enableControllerMode"));
        store = broker.getMessageStore();
        config = broker.getMessageStoreConfig();
        flags = Internals.call(store, "store.MessageStore#getRunningFlags(0)");
        log = Internals.call(store, "store.MessageStore#getCommitLog(0)");
        writeLock = Internals.read(log, "store.CommitLog#putMessageLock");
        if (config.isEnableDLegerCommitLog()) {
            raftStore =
                    (DLedgerMmapFileStore)
                            ((DLedgerCommitLog) log).getdLedgerServer().getdLedgerStore();
            files = raftStore.getDataFileList().getMappedFiles();
        } else {
            raftStore = null;
            files =
                    Internals.<MappedFileQueue>read(log, "store.CommitLog#mappedFileQueue")
                            .getMappedFiles();
        }
        queues =
                Version.IS_5
                        ? Internals.call(
                                Internals.call(store, "store.MessageStore#getQueueStore(0)|4"),
                                "store.queue.ConsumeQueueStoreInterface#getConsumeQueueTable(0)|store.queue.ConsumeQueueStore#getConsumeQueueTable(0)|4")
                        : Internals.call(
                                store, "store.DefaultMessageStore#getConsumeQueueTable(0)|5");
    }

    static MessageExt read(MessageStore store, long position) {
        MessageExt message = store.lookMessageByOffset(position);
        if (message == null) {
            throw new IllegalStateException("cannot read the message at " + position);
        }
        return message;
    }

    MessageExt read(long position) {
        return read(store, position);
    }

    /** DLedger has a cleaner and a disk limit of its own, with a copy of the broker's settings. */
    void configureRaft() {
        if (raftStore != null) {
            Internals.call(log, "store.dledger.DLedgerCommitLog#refreshConfig(0)");
            // It rejects writes five points above this ratio.
            ((DLedgerCommitLog) log)
                    .getdLedgerServer()
                    .getdLedgerConfig()
                    .setDiskSpaceRatioToForceClean(0.9f);
        }
    }

    /** Lifts RocketMQ's ban on writes, which it renews every ten seconds above 90 % disk usage. */
    void allowWrites() {
        if (!flags.isWriteable()) {
            flags.getAndMakeDiskOK();
        }
    }

    Disk measure(Broker broker) {
        File directory =
                files.stream()
                        .findFirst()
                        .map(first -> file(first).getParentFile())
                        .orElseGet(() -> new File(config.getStorePathRootDir()));
        int top = raftStore == null ? TOP_PERCENT : RAFT_TOP_PERCENT;
        return Disk.measure(directory, broker, config.getMappedFileSizeCommitLog(), top);
    }

    private static File file(Object mapped) {
        return new File(
                mapped instanceof MmapFile
                        ? ((MmapFile) mapped).getFileName()
                        : Internals.call(mapped, "store.logfile.MappedFile#getFileName(0)"));
    }

    private static int size(Object mapped) {
        return mapped instanceof MmapFile
                ? ((MmapFile) mapped).getFileSize()
                : Internals.<Integer>call(mapped, "store.logfile.MappedFile#getFileSize(0)");
    }

    private static boolean destroy(Object mapped) {
        return mapped instanceof MmapFile
                ? ((MmapFile) mapped).destroy(FORCE_MS)
                : Internals.<Boolean>call(mapped, "store.logfile.MappedFile#destroy(1)", FORCE_MS);
    }

    @Override
    public long epoch() {
        return hasEpochs
                ? Internals.<Long>call(store, "store.MessageStore#getStateMachineVersion(0)|4")
                : 0;
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    @Override
    public long lastFileStart() {
        long end = store.getMaxPhyOffset();
        return end - end % config.getMappedFileSizeCommitLog();
    }

    @Override
    public List<Segment> oldest(int count, Predicate<Segment> isWanted) {
        long dispatched = dispatched();
        List<Segment> segments = new ArrayList<>();
        for (Object mapped : files) {
            File file = file(mapped);
            long start = Long.parseLong(file.getName());
            long end = start + size(mapped);
            Segment segment = new Segment(start, end, file.lastModified());
            if (segment.end >= dispatched || segments.size() == count || !isWanted.test(segment)) {
                break;
            }
            segments.add(segment);
        }
        return segments;
    }

    /** RocketMQ dispatches only what the in-sync replicas have, where it can fail over. */
    private long dispatched() {
        long confirmed = store.getConfirmOffset();
        long end = confirmed < 0 ? store.getMaxPhyOffset() : confirmed;
        return end - Math.max(0, store.dispatchBehindBytes());
    }

    @Override
    public boolean settle() {
        long end = store.getMaxPhyOffset();
        for (int polls = 0; dispatched() < end; polls++) {
            if (polls == SETTLE_POLLS) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    @Override
    public void flush() throws IOException {
        Object[] all = files.toArray();
        // The last file can be allocated in advance.
        for (int i = Math.max(0, all.length - 3); i < all.length; i++) {
            DurableFiles.flush(file(all[i]).toPath());
        }
    }

    /** Deletes as RocketMQ's cleaner does. */
    @Override
    public boolean delete(Segment first) {
        Object mapped = files.get(0);
        if (Long.parseLong(file(mapped).getName()) != first.start) {
            return false;
        }
        if (first.end > queuesFlushed) {
            flushQueues();
        }
        if (!destroy(mapped)) {
            return false;
        }
        files.remove(mapped);
        if (raftStore != null) {
            Internals.call(
                    raftStore,
                    "io.openmessaging.storage.dledger.store.file.DLedgerMmapFileStore#reviseLedgerBeginIndex(0)");
        } else if (hasEpochs) {
            Internals.call(
                    Internals.call(store, "store.MessageStore#getHaService(0)|4"),
                    "store.ha.autoswitch.AutoSwitchHAService#truncateEpochFilePrefix(1)|4",
                    first.end - 1);
        }
        return true;
    }

    /**
     * RocketMQ flushes quiet queues once a minute, and restores their entries from the log after a
     * power loss. Without the log, a queue would have a gap, and later messages the wrong offsets.
     */
    private void flushQueues() {
        long end = dispatched();
        for (Map<Integer, ?> topic : queues.values()) {
            for (Object queue : topic.values()) {
                // Each call flushes one file, and returns true if there was nothing to flush.
                int calls = 1;
                while (!Internals.<Boolean>call(queue, FLUSH_QUEUE, 0) && calls < MAX_FLUSHES) {
                    calls++;
                }
            }
        }
        queuesFlushed = end;
    }

    /** Makes every file younger by the time for which the broker was stopped. */
    void discountDowntime() {
        // A running broker writes this file every few seconds.
        long stoppedAt =
                new File(config.getStorePathRootDir(), "config/consumerOffset.json").lastModified();
        long now = System.currentTimeMillis();
        for (Object mapped : files) {
            File file = file(mapped);
            if (stoppedAt > 0 && stoppedAt < now) {
                // This fails if another user owns the file. Its consumed messages then expire
                // early.
                file.setLastModified(Math.min(now, file.lastModified() + now - stoppedAt));
            }
        }
    }

    @Override
    public long storedAt(long position) {
        MessageExt message = store.lookMessageByOffset(position);
        return message == null ? 0 : message.getStoreTimestamp();
    }

    @Override
    public String origin(long position) {
        return String.valueOf(read(position).getProperty(MessageConst.PROPERTY_RETRY_TOPIC));
    }

    @Override
    public int copyAsRetry(long position, String origin, String retries) {
        MessageExt message = read(position);
        // A remoting consumer takes the message's topic from this property.
        message.getProperties().put(MessageConst.PROPERTY_RETRY_TOPIC, origin);
        copy(message, retries, 0);
        return message.getStoreSize();
    }

    @Override
    public int copy(long position) {
        MessageExt message = read(position);
        copy(message, message.getTopic(), message.getQueueId());
        return message.getStoreSize();
    }

    void copy(MessageExt message, String topic, int queue) {
        MessageExt copy = Internals.call(null, MESSAGE + "<init>(0)");
        copy.setTopic(topic);
        copy.setQueueId(queue);
        copy.setBody(message.getBody());
        copy.setFlag(message.getFlag());
        copy.setSysFlag(message.getSysFlag());
        copy.setBornTimestamp(message.getBornTimestamp());
        copy.setBornHost(message.getBornHost());
        copy.setStoreHost(message.getStoreHost());
        copy.setReconsumeTimes(message.getReconsumeTimes());
        // The store writes the string below. Its hooks read the map, and would delay the copy
        // again.
        copy.setWaitStoreMsgOK(false);
        String properties = MessageDecoder.messageProperties2String(message.getProperties());
        Internals.call(copy, MESSAGE + "setPropertiesString(1)", properties);

        allowWrites();
        PutMessageResult result = Internals.call(store, "store.MessageStore#putMessage(1)", copy);
        if (result.getPutMessageStatus() != PutMessageStatus.PUT_OK) {
            throw new IllegalStateException(
                    "cannot copy a message of "
                            + copy.getTopic()
                            + ": "
                            + result.getPutMessageStatus());
        }
    }
}
