package dev.rmq.broker.retention;

import java.io.File;

/** One measurement of a broker's disk and log. */
final class Disk {
    /** The usual gate, from which new messages are rejected. */
    private static final int GATE_PERCENT = 85;

    /** The least that a small disk keeps above its gate, besides one log file. */
    private static final int MARGIN_PERCENT = 4;

    /** A replica that cannot store its master's whole log stops replicating from here on. */
    private static final int PAUSE_PERCENT = 96;

    final long used;
    final long size;
    final long logStart;
    final long logEnd;
    final long fileSize;

    /** The log is not written from here on. */
    private final int topPercent;

    Disk(long used, long size, long logStart, long logEnd, long fileSize, int topPercent) {
        this.used = used;
        this.size = size;
        this.logStart = logStart;
        this.logEnd = logEnd;
        this.fileSize = fileSize;
        this.topPercent = topPercent;
    }

    /** Like {@code df} and RocketMQ, this leaves out the blocks that are reserved for root. */
    static Disk measure(File directory, Broker broker, long fileSize, int topPercent) {
        long used = directory.getTotalSpace() - directory.getFreeSpace();
        long size = used + directory.getUsableSpace();
        if (size <= 0) {
            throw new IllegalStateException("cannot measure the disk of " + directory);
        }
        return new Disk(used, size, broker.logStart(), broker.logEnd(), fileSize, topPercent);
    }

    /** Returns the measurement of another broker of the group. */
    Disk ofReplica(long itsUsed, long itsSize, long itsLogStart, long itsLogEnd) {
        return new Disk(itsUsed, itsSize, itsLogStart, itsLogEnd, fileSize, topPercent);
    }

    /**
     * Returns this disk as it will be once it has caught up with the master's log and deletions.
     */
    Disk withLogOf(Disk master) {
        long bytes = otherData() + master.logEnd - master.logStart;
        return ofReplica(bytes, size, master.logStart, master.logEnd);
    }

    long percent() {
        return used * 100 / size;
    }

    /** Returns the number of bytes in a percentage of the disk. */
    long share(long percent) {
        return (size * percent + 99) / 100;
    }

    long top() {
        return share(topPercent);
    }

    /**
     * Returns the usage from which new messages are rejected. A file is deleted only after its
     * pending messages are written again, so a whole file must fit above it.
     */
    long gate() {
        long withReserve = top() - fileSize - share(MARGIN_PERCENT);
        long withOneFile = otherData() + fileSize + fileSize / 4;
        return Math.min(share(GATE_PERCENT), Math.max(withReserve, withOneFile));
    }

    /** Returns the position at which the log ends once the disk has this usage. */
    long endAt(long usage) {
        return logEnd + usage - used;
    }

    /** Returns the bytes above a usage, once the log starts at {@code start}. */
    long excess(long usage, long start) {
        long deleted = Math.max(0, Math.min(start, logEnd) - logStart);
        return used - deleted - usage;
    }

    /** Returns the usage from which a master also deletes what a replica has yet to copy. */
    long urgent() {
        return gate() - share(2);
    }

    /** Returns the size to which the log can grow before new messages are rejected. */
    long room() {
        return Math.max(1, endAt(gate()) - logStart);
    }

    /** Negative if the file system compresses the log. */
    long otherData() {
        return used - (logEnd - logStart);
    }

    boolean isMostlyOtherData() {
        return logEnd - logStart < used / 2;
    }

    /** A master limits its log to the disks of its replicas, unless other data fills them. */
    boolean mustPauseReplication(long masterEnd) {
        long limit = (top() + size) / 2;
        boolean mayOverflow = isMostlyOtherData() || endAt(limit) < masterEnd;
        return used >= (mayOverflow ? share(PAUSE_PERCENT) : limit);
    }
}
