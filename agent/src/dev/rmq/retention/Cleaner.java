package dev.rmq.retention;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.json.Json;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageExt;

import java.io.IOException;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Deletes the files of a master that nothing holds, during one term as master.
 *
 * <p>A message can move: a retry, a due timer and a checked transaction are written to the log's
 * end, and only then does the progress pass the original. So a round first reads all progress, then
 * waits until the log up to its end is replicated and readable, and only then looks for holds.
 */
final class Cleaner {
    private static final String DELAY_TOPIC = "SCHEDULE_TOPIC_XXXX";

    /** After this time, a round leaves the remaining files to one with newer offsets. */
    private static final long MAX_ROUND_MS = 2000;

    final Readers readers;
    final Transactions transactions;
    final long epoch;

    /** The holds of the last round, oldest first. */
    volatile List<Hold> holds = new ArrayList<>();

    volatile Map<String, Long> deadLetterCounts;

    private final BrokerController controller;
    private final Broker broker;
    private final Log log;
    private final Releases releases;
    private final Backlogs backlogs;
    private final DeadLetters deadLetters;
    private final Timers timers;
    private final CopyBudget budget = new CopyBudget();
    private final long broadcastsUnknownUntil;

    Cleaner(
            BrokerController controller,
            Broker broker,
            Log log,
            Releases releases,
            boolean hasTimers) {
        this.controller = controller;
        this.broker = broker;
        this.log = log;
        this.releases = releases;
        epoch = log.epoch();
        readers = new Readers(broker, releases, Retention::now);
        transactions = new Transactions(broker, controller);
        backlogs = new Backlogs(broker, Retention::now);
        deadLetters = new DeadLetters(broker);
        deadLetterCounts = deadLetters.counts();
        timers = hasTimers ? new Timers(broker, controller) : null;
        broadcastsUnknownUntil =
                Retention.now() + (releases.hasBroadcast ? Broadcasts.RECONNECT_MS : 0);
    }

    /**
     * Updates the holds, and deletes those of the {@code wanted} files that precede them.
     *
     * @param isMaster false once the broker stops or is demoted; its queues then read as empty
     */
    void round(List<Log.Segment> wanted, BooleanSupplier isMaster) throws IOException {
        long limit = wanted.isEmpty() ? 0 : wanted.get(wanted.size() - 1).end;
        boolean canCopy = budget.allows(Retention.now());
        Map<String, Integer> topics = broker.topics();
        Map<String, Map<Integer, Long>> offsets = readers.scan(topics);
        long half = transactions.progress();
        Json delayed = delayProgress();
        if (timers != null) {
            timers.snapshot();
        }
        boolean awaitsBroadcasts = Retention.now() < broadcastsUnknownUntil;
        boolean mayDelete = limit > 0 && !awaitsBroadcasts && log.settle();

        List<Hold> found = backlogs.scan(offsets, topics, log.lastFileStart());
        boolean hasBroadcast = readers.broadcasts.addHolds(found);
        synchronized (releases) {
            releases.hasBroadcast = hasBroadcast || awaitsBroadcasts;
        }
        found.add(new Hold(broker.firstPosition(Transactions.TOPIC, 0, half), Hold.TRANSACTIONAL));
        found.add(oldestDelayed(delayed));
        deadLetters.scan(readers, offsets, topics.keySet());
        if (!canCopy) {
            found.add(deadLetters.oldest());
        }
        // The remaining scans read many messages, so they run only if they decide about a file.
        if (timers != null && mayDelete && floor(found) >= wanted.get(0).end) {
            limit = Math.min(limit, floor(found));
            found.add(timers.oldest(limit, canCopy));
            PopCheckpoints checkpoints = new PopCheckpoints(broker, limit);
            timers.readCheckpoints(checkpoints);
            found.add(checkpoints.oldest(readers::isHolding));
        }
        found.removeIf(hold -> hold.position == Hold.NOTHING);
        found.sort(Comparator.comparingLong(hold -> hold.position));
        for (Hold hold : found.subList(0, Math.min(Report.MAX_ITEMS, found.size()))) {
            MessageExt message = controller.getMessageStore().lookMessageByOffset(hold.position);
            hold.storedAt = message == null ? 0 : message.getStoreTimestamp();
        }
        holds = found;
        transactions.update();

        long deadline = Retention.now() + MAX_ROUND_MS;
        for (Log.Segment file : wanted) {
            if (!mayDelete || file.end > floor(found) || !delete(file, isMaster)) {
                break;
            }
            if (Retention.now() > deadline || !budget.allows(Retention.now())) {
                break;
            }
        }
        deadLetterCounts = deadLetters.counts();
    }

    private static long floor(List<Hold> holds) {
        long floor = Hold.NOTHING;
        for (Hold hold : holds) {
            floor = Math.min(floor, hold.position);
        }
        return floor;
    }

    private boolean delete(Log.Segment file, BooleanSupplier isMaster) throws IOException {
        LongConsumer copier = position -> budget.onCopied(log.copy(position));
        deadLetters.copy(file.end, copier);
        if (timers != null) {
            timers.copy(file.end, copier);
        }
        if (!log.settle()) {
            return false;
        }
        log.flush();
        if (!isMaster.getAsBoolean() || log.epoch() != epoch || !log.delete(file)) {
            return false;
        }
        budget.onDeleted(file.start, file.end, broker.logEnd(), Retention.now());
        return true;
    }

    /** The file is the same in every version, and never ahead of the replicated messages. */
    private Json delayProgress() throws IOException {
        String root = controller.getMessageStoreConfig().getStorePathRootDir();
        byte[] text = DurableFiles.read(Paths.get(root, "config", "delayOffset.json"));
        try {
            return Json.parse(text).get("offsetTable");
        } catch (IllegalArgumentException beingReplaced) {
            return Json.parse("{}");
        }
    }

    private Hold oldestDelayed(Json progress) {
        String levels = controller.getMessageStoreConfig().getMessageDelayLevel();
        long oldest = Hold.NOTHING;
        for (int level = levels.trim().split(" +").length; level > 0; level--) {
            long offset = progress.get(String.valueOf(level)).number(0);
            oldest = Math.min(oldest, broker.firstPosition(DELAY_TOPIC, level - 1, offset));
        }
        return new Hold(oldest, Hold.DELAYED);
    }
}
