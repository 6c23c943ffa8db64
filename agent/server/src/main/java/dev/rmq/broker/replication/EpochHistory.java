package dev.rmq.broker.replication;

import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * Records every epoch, also one that follows an epoch without messages.
 *
 * <p>RocketMQ drops such an epoch, so its messages count as those of the previous one. A former
 * master then keeps its unreplicated messages in their place, and loses them if it is elected.
 */
final class EpochHistory extends EpochFileCache {
    private final LongSupplier endOfLog;

    EpochHistory(String path, LongSupplier endOfLog) {
        super(path);
        this.endOfLog = endOfLog;
    }

    /** A replica also calls this for the epoch in which it resumes. */
    @Override
    public synchronized boolean appendEntry(EpochEntry next) {
        List<EpochEntry> entries = getAllEntries();
        long end = endOfLog.getAsLong();
        // RocketMQ keeps the epochs whose messages it has truncated.
        boolean hadStale =
                entries.removeIf(old -> old.getStartOffset() >= end && isAfter(old, next));
        EpochEntry last = entries.isEmpty() ? null : entries.get(entries.size() - 1);
        boolean isNew = last == null || last.getEpoch() != next.getEpoch() && !isAfter(last, next);
        if (isNew) {
            entries.add(new EpochEntry(next));
        } else {
            last.setEndOffset(Long.MAX_VALUE);
        }
        if (isNew || hadStale) {
            initCacheFromEntries(entries);
        }
        return isNew;
    }

    private static boolean isAfter(EpochEntry entry, EpochEntry other) {
        return entry.getEpoch() > other.getEpoch()
                || entry.getStartOffset() > other.getStartOffset();
    }

    /** With 0, a replica needs no epoch in common with its master. An empty log may have none. */
    @Override
    public int getEntrySize() {
        return endOfLog.getAsLong() == 0 ? 0 : super.getEntrySize();
    }
}
