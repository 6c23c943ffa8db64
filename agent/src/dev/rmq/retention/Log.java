package dev.rmq.retention;

import dev.rmq.agent.DurableFiles;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageLock;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.MessageStoreConfig;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** The files of the commit log, which DLedger keeps in a list of its own. */
final class Log {
    /** RocketMQ unmaps a file after this time, even if a reader has not released it. */
    private static final long FORCE_MS = 120_000;

    /** A queue that fills a file between two flushes is flushed by RocketMQ every second. */
    private static final int MAX_FLUSHES = 3;

    private static final int SETTLE_POLLS = 100;
    private static final long POLL_NANOS = 50_000_000;

    /** A file that is no longer written. */
    static final class Segment {
        final Object mapped;
        final File file;
        final long start;
        final long end;

        Segment(Object mapped) {
            this.mapped = mapped;
            file = new File(Reflection.<String>call(mapped, "getFileName"));
            start = Long.parseLong(file.getName());
            end = start + Reflection.<Integer>call(mapped, "getFileSize");
        }
    }

    final PutMessageLock writeLock;
    final boolean hasEpochs;

    private final MessageStore store;
    private final MessageStoreConfig config;
    private final Object raftStore;
    private final List<Object> files;

    /** The queues by topic and ID. */
    final Map<String, Map<Integer, ?>> queues;

    /** The queue entries of all messages before this position are on disk. */
    private long queuesFlushed;

    Log(BrokerController broker, boolean isVersion5) {
        hasEpochs = isVersion5 && broker.getBrokerConfig().isEnableControllerMode();
        store = broker.getMessageStore();
        config = broker.getMessageStoreConfig();
        Object log = Reflection.call(store, "getCommitLog");
        writeLock = (PutMessageLock) Reflection.field(CommitLog.class, log, "putMessageLock");
        Object list = Reflection.field(CommitLog.class, log, "mappedFileQueue");
        if (config.isEnableDLegerCommitLog()) {
            raftStore =
                    Reflection.call(Reflection.call(log, "getdLedgerServer"), "getdLedgerStore");
            list = Reflection.call(raftStore, "getDataFileList");
        } else {
            raftStore = null;
        }
        files = Reflection.call(list, "getMappedFiles");
        Object queueStore = isVersion5 ? Reflection.call(store, "getQueueStore") : store;
        queues = Reflection.call(queueStore, "getConsumeQueueTable");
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

    /** DLedger has a cleaner of its own, with a copy of the broker's settings. */
    void reloadConfig() {
        if (raftStore != null) {
            Reflection.call(Reflection.call(store, "getCommitLog"), "refreshConfig");
        }
    }

    /** Changes with each election in controller mode, which can truncate the log. */
    long epoch() {
        return hasEpochs ? store.getStateMachineVersion() : 0;
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    /** Returns the directory whose disk holds the log. */
    File directory() {
        return files.stream()
                .findFirst()
                .map(first -> new Segment(first).file.getParentFile())
                .orElseGet(() -> new File(config.getStorePathRootDir()));
    }

    /** Returns the start of the file that is being written. */
    long lastFileStart() {
        long end = store.getMaxPhyOffset();
        return end - end % config.getMappedFileSizeCommitLog();
    }

    /** Returns the oldest files while they are wanted, and all their messages are in the queues. */
    List<Segment> oldest(int count, Predicate<Segment> isWanted) {
        long dispatched = dispatched();
        List<Segment> segments = new ArrayList<>();
        for (Object mapped : files) {
            Segment segment = new Segment(mapped);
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

    /** Waits until everything that has been written is replicated, and in its queue. */
    boolean settle() {
        long end = store.getMaxPhyOffset();
        for (int polls = 0; dispatched() < end; polls++) {
            if (polls == SETTLE_POLLS) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Flushes the newest files. They can hold the only copy of a message of an old file. */
    void flush() throws IOException {
        Object[] all = files.toArray();
        // The last file can be allocated in advance.
        for (int i = Math.max(0, all.length - 3); i < all.length; i++) {
            DurableFiles.flush(new Segment(all[i]).file.toPath());
        }
    }

    /** Deletes the first file, as RocketMQ's cleaner does. Returns false while it is being read. */
    boolean delete(Segment first) {
        if (first.end > queuesFlushed) {
            flushQueues();
        }
        if (!Reflection.<Boolean>call(first.mapped, "destroy", FORCE_MS)) {
            return false;
        }
        files.remove(first.mapped);
        if (raftStore != null) {
            Reflection.call(raftStore, "reviseLedgerBeginIndex");
        } else if (hasEpochs) {
            Reflection.call(store.getHaService(), "truncateEpochFilePrefix", first.end - 1);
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
                while (!Reflection.<Boolean>call(queue, "flush", 0) && calls < MAX_FLUSHES) {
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
            File file = new Segment(mapped).file;
            if (stoppedAt > 0 && stoppedAt < now) {
                // This fails if another user owns the file. Its consumed messages then expire
                // early.
                file.setLastModified(Math.min(now, file.lastModified() + now - stoppedAt));
            }
        }
    }

    /** Appends an unchanged copy of a message to its queue, and returns its size. */
    int copy(long position) {
        MessageExt message = read(position);
        copy(message, message.getTopic(), message.getQueueId());
        return message.getStoreSize();
    }

    void copy(MessageExt message, String topic, int queue) {
        Method put = Reflection.method(MessageStore.class, "putMessage", 1);
        MessageExt copy = (MessageExt) Reflection.create(put.getParameterTypes()[0]);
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
        Reflection.call(copy, "setPropertiesString", properties);

        PutMessageResult result = Reflection.call(store, "putMessage", copy);
        if (result.getPutMessageStatus() != PutMessageStatus.PUT_OK) {
            throw new IllegalStateException(
                    "cannot copy a message of "
                            + copy.getTopic()
                            + ": "
                            + result.getPutMessageStatus());
        }
    }
}
