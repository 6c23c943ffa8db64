package dev.rmq.broker.retention;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Deletes the files of a master that nothing holds, during one term as master.
 *
 * <p>A message can move: a retry, a due timer and a checked transaction are written to the log's
 * end, and only then does the progress pass the original. So a round first reads all progress, then
 * waits until the log up to its end is replicated and readable, and only then looks for holds.
 */
final class Cleaner {
    /** After this time, a round leaves the remaining files to one with newer offsets. */
    private static final long MAX_ROUND_MS = 2000;

    final Readers readers;
    final Backlogs backlogs;
    final long epoch;

    /** The holds of the last round, oldest first. */
    volatile List<Hold> holds = new ArrayList<>();

    /** By group. */
    volatile Map<String, Long> deadLetterCounts = Collections.emptyMap();

    /** By {@code topic@group}. */
    volatile Map<String, Long> strayCounts = Collections.emptyMap();

    /** The unread messages of each holding group that has no consumer. */
    volatile Map<String, Long> idleCounts = Collections.emptyMap();

    private final Broker broker;
    private final Log log;
    private final Pending pending;
    private final Releases releases;
    private final Activity activity;
    private final Groups groups;
    private final Admission admission;
    private final LongSupplier clock;
    private final DeadLetters deadLetters;
    private final Strays strays;
    private final CopyBudget budget = new CopyBudget();
    private final long broadcastsUnknownUntil;

    /** The overdue POP messages before this position have their retries. */
    private long revivedBelow;

    Cleaner(Parts parts, Log log, Pending pending) {
        broker = parts.broker;
        releases = parts.releases;
        activity = parts.activity;
        groups = parts.groups;
        admission = parts.admission;
        clock = parts.clock;
        this.log = log;
        this.pending = pending;
        epoch = log.epoch();
        readers = new Readers(broker, releases, activity, groups, clock);
        backlogs = new Backlogs(broker, releases, activity, clock);
        deadLetters = new DeadLetters(broker);
        strays = new Strays(broker, log, activity);
        broadcastsUnknownUntil =
                clock.getAsLong() + (releases.hasBroadcast ? Broadcasts.RECONNECT_MS : 0);
    }

    /**
     * Updates the holds, and deletes those of the {@code wanted} files that precede them.
     *
     * @param isMaster false once the broker stops or is demoted; its queues then read as empty
     */
    void round(List<Log.Segment> wanted, BooleanSupplier isMaster) throws IOException {
        long end = broker.logEnd();
        boolean isFull = admission.room.isFull(end);
        boolean canCopy = budget.allows(clock.getAsLong());
        Map<String, Integer> topics = broker.topics();
        Map<String, Map<Integer, Long>> offsets = readers.scan(topics);
        pending.snapshot(isFull);
        boolean awaitsBroadcasts = clock.getAsLong() < broadcastsUnknownUntil;
        boolean mayDelete = !wanted.isEmpty() && !awaitsBroadcasts && log.settle();

        List<Hold> found = backlogs.scan(offsets, readers.elsewhere, topics, log.lastFileStart());
        strays.scan(found, offsets);
        List<Hold> copies = new ArrayList<>(found);
        copies.removeIf(hold -> !canCopy || !strays.contains(hold));
        found.removeAll(new HashSet<>(copies));
        boolean hasBroadcast = activity.broadcasts.addHolds(found, readers::canHold);
        synchronized (releases) {
            releases.hasBroadcast = hasBroadcast || awaitsBroadcasts;
        }
        pending.addHolds(found);
        deadLetters.scan(readers, offsets, topics.keySet());
        if (!canCopy) {
            found.add(deadLetters.oldest());
        }
        // The remaining scans read many messages, so they run only if they decide about a file,
        // or about the reserve.
        List<Hold> overdue = new ArrayList<>();
        if (mayDelete && (isFull || floor(found) >= wanted.get(0).end)) {
            long limit = Math.min(wanted.get(wanted.size() - 1).end, floor(found));
            found.add(pending.oldestTimer(limit, canCopy));
            PopCheckpoints checkpoints = new PopCheckpoints(broker, limit, releases.now());
            pending.readCheckpoints(checkpoints);
            checkpoints.sort(readers::isHolding, found, overdue);
        }
        publish(found);
        admission.onScanned(new Front(found, end, Math.min(floor(copies), floor(overdue))));
        updateIdleGroups(offsets);

        long deadline = clock.getAsLong() + MAX_ROUND_MS;
        for (Log.Segment file : wanted) {
            if (!mayDelete || file.end > floor(found) || !delete(file, overdue, isMaster)) {
                break;
            }
            if (clock.getAsLong() > deadline || !budget.allows(clock.getAsLong())) {
                break;
            }
        }
        if (isFull && mayDelete && floor(found) < wanted.get(0).end && isMaster.getAsBoolean()) {
            readers.releaseLapsed(found.get(0));
        }
        if (strays.move(admission.room) && isDurable(isMaster)) {
            strays.commit();
        }
        deadLetterCounts = deadLetters.counts();
        strayCounts = strays.counts();
        releases.save();
    }

    private void publish(List<Hold> found) {
        found.removeIf(hold -> hold.position == Hold.NOTHING);
        found.sort(Comparator.comparingLong(hold -> hold.position));
        for (Hold hold : found.subList(0, Math.min(Report.MAX_ITEMS, found.size()))) {
            hold.storedAt = log.storedAt(hold.position);
        }
        holds = found;
    }

    private void updateIdleGroups(Map<String, Map<Integer, Long>> offsets) {
        groups.update(readers.holding);
        Map<String, Long> idle = new HashMap<>();
        synchronized (releases) {
            releases.idleSince.keySet().forEach(group -> idle.put(group, 0L));
        }
        idle.keySet().removeIf(group -> !readers.canHold(group));
        for (String key : offsets.keySet()) {
            idle.computeIfPresent(
                    Readers.group(key), (group, count) -> count + readers.unread(key, offsets));
        }
        idleCounts = idle;
    }

    private static long floor(List<Hold> holds) {
        long floor = Hold.NOTHING;
        for (Hold hold : holds) {
            floor = Math.min(floor, hold.position);
        }
        return floor;
    }

    private boolean delete(Log.Segment file, List<Hold> overdue, BooleanSupplier isMaster)
            throws IOException {
        LongConsumer copier = position -> budget.onCopied(log.copy(position));
        deadLetters.copy(file.end, copier);
        pending.copyTimers(file.end, copier);
        strays.copy(file.end, budget::onCopied);
        revive(overdue, file.end);
        if (!isDurable(isMaster)) {
            return false;
        }
        strays.commit();
        if (!log.delete(file)) {
            return false;
        }
        budget.onDeleted(file.start, file.end, broker.logEnd(), clock.getAsLong());
        return true;
    }

    /**
     * Writes the retries of overdue POP messages in the order of the log. RocketMQ revives them in
     * the order of their deadlines, so the reserve could run out before it reaches the oldest.
     */
    private void revive(List<Hold> overdue, long limit) {
        for (int i = 0; i < overdue.size() && overdue.get(i).position < limit; i++) {
            Hold hold = overdue.get(i);
            if (hold.position >= revivedBelow) {
                String origin = Readers.origin(hold.group, hold.topic);
                String retries = broker.popRetryTopic(hold.group, origin);
                broker.createRetryTopic(hold.group, retries);
                log.copyAsRetry(hold.position, origin, retries);
            }
            // Several groups can wait for the same message.
            boolean isLast = i + 1 == overdue.size() || overdue.get(i + 1).position > hold.position;
            revivedBelow = isLast ? Math.max(revivedBelow, hold.position + 1) : revivedBelow;
        }
    }

    /** Returns true once all copies are replicated and flushed, if this term still lasts. */
    private boolean isDurable(BooleanSupplier isMaster) throws IOException {
        if (!log.settle()) {
            return false;
        }
        log.flush();
        return isMaster.getAsBoolean() && log.epoch() == epoch;
    }
}
