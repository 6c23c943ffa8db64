package dev.rmq.broker.replication;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.Pod;
import dev.rmq.broker.Queues;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.store.MessageStore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Map;

/**
 * Saves the latest progress that a replica's own log covers, and returns to it in a rebuild.
 *
 * <p>A lagging replica still copies the master's consumer offsets, and its progress with delayed
 * and timer messages. That progress stands for retries, commits and due messages that the replica
 * lacks. As the survivor, it would never write them again.
 */
final class CoveredProgress {
    static final long POLL_MS = 1000;
    private static final int POLLS_PER_CAPTURE = 10;

    /** A single capture fails in many failovers. */
    private static final int FAILURES_PER_REPORT = 3;

    /** This broker's connection to its master. */
    interface Replica {
        /** Returns true if this broker's log is a prefix of the master's, and follows it. */
        boolean isCopying();

        long masterEnd() throws Exception;
    }

    private final BrokerController broker;
    private final ReplicatedTimers timers;
    private final Replica replica;
    private final Path file;

    /** Counts the role changes. After one, an offset can belong to another message. */
    private volatile int term;

    /** The progress that waits until the log reaches {@link #requiredEnd}, or null. */
    private String candidate;

    private long requiredEnd;
    private int candidateTerm;
    private int pollsUntilCapture;
    private int failedCaptures;

    CoveredProgress(BrokerController broker, ReplicatedTimers timers, Replica replica) {
        this.broker = broker;
        this.timers = timers;
        this.replica = replica;
        file = Paths.get(broker.getMessageStoreConfig().getStorePathRootDir(), "rmq-progress");
    }

    void poll() {
        if (candidateTerm != term || !replica.isCopying()) {
            candidateTerm = term;
            candidate = null;
            pollsUntilCapture = 0;
            return;
        }
        if (candidate == null && --pollsUntilCapture <= 0) {
            pollsUntilCapture = POLLS_PER_CAPTURE;
            captureCandidate();
        }
        // The file is flushed, so a snapshot or a power loss must find the log that it stands for.
        MessageStore store = broker.getMessageStore();
        if (candidate != null
                && Math.min(store.getMaxPhyOffset(), store.getFlushedWhere()) >= requiredEnd) {
            save(candidate, candidateTerm);
            candidate = null;
        }
    }

    private void captureCandidate() {
        try {
            // The end must be read after the progress.
            candidate = capture();
            requiredEnd = replica.masterEnd();
            failedCaptures = 0;
        } catch (Exception | OutOfMemoryError e) {
            // The saved progress stays valid, and the next capture tries again.
            candidate = null;
            if (++failedCaptures % FAILURES_PER_REPORT == 0) {
                reportFailure(e);
            }
        }
    }

    /** The progress of a new store or a former master is its own, until it copies another. */
    synchronized void onDemoted() {
        term++;
        try {
            if (Files.notExists(file)) {
                DurableFiles.write(file, capture());
            }
        } catch (IOException | RuntimeException e) {
            reportFailure(e);
        }
    }

    /** Must precede the first write. A master's log covers its progress, so it saves none. */
    synchronized void onElected(boolean isRebuilt) {
        term++;
        if (isRebuilt) {
            rewind();
        }
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            reportFailure(e);
        }
    }

    private String capture() {
        return String.join(
                "\n",
                timers.progress(),
                broker.getConsumerOffsetManager().encode(false),
                broker.getScheduleMessageService().encode(true));
    }

    private synchronized void save(String progress, int capturedTerm) {
        try {
            if (capturedTerm == term) {
                DurableFiles.write(file, progress);
            }
        } catch (IOException e) {
            reportFailure(e);
        }
    }

    private void reportFailure(Throwable cause) {
        Pod.AGENT.log("cannot update " + file + ": " + cause);
    }

    private void rewind() {
        String progress = capture();
        try {
            DurableFiles.write(Paths.get(file + "-before-" + System.currentTimeMillis()), progress);
            if (Files.exists(file)) {
                progress = DurableFiles.readText(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }

        String[] parts = progress.split("\n", 3);
        if (parts.length < 3 || !isWholeObject(parts[2])) {
            Pod.AGENT.log(file + " is damaged, so all messages are repeated");
            parts = new String[] {timers.progress().replaceAll(" .*", " 0"), "{}", "{}"};
        }
        timers.rewind(parts[0]);
        int count = lowerOffsets(parts[1]);
        broker.getScheduleMessageService().decode(parts[2]);
        broker.getScheduleMessageService().persist();
        Pod.AGENT.log("consumer offsets lowered after the rebuild: " + count);
    }

    private static boolean isWholeObject(String json) {
        return json.endsWith("}")
                && json.replace("{", "").length() == json.replace("}", "").length();
    }

    /** An offset past the end of its queue would also make consumers skip new messages. */
    private int lowerOffsets(String json) {
        ConsumerOffsetManager saved = new ConsumerOffsetManager();
        saved.decode(json);
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        MessageStore store = broker.getMessageStore();
        int count = 0;
        for (String key : offsets.getOffsetTable().keySet()) {
            String[] topicAndGroup = key.split(ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR, 2);
            String topic = topicAndGroup[0];
            Map<Integer, Long> savedQueues = saved.getOffsetTable().get(key);
            for (Map.Entry<Integer, Long> queue : offsets.getOffsetTable().get(key).entrySet()) {
                int id = queue.getKey();
                long start = Math.max(0, store.getMinOffsetInQueue(topic, id));
                long covered = savedQueues == null ? start : savedQueues.getOrDefault(id, start);
                long limit = Math.min(covered, Queues.maxOffset(store, topic, id));
                if (queue.getValue() > limit && topicAndGroup.length == 2) {
                    offsets.commitOffset("rebuild", topicAndGroup[1], topic, id, limit);
                    count++;
                }
            }
        }

        offsets.persist();
        return count;
    }
}
