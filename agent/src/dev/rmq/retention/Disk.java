package dev.rmq.retention;

import java.io.File;

/** One measurement of a broker's disk and log. */
final class Disk {
    /** New messages are rejected from here on. RocketMQ rejects all writes above 90 %. */
    static final int FULL_PERCENT = 85;

    /** A replica stops replicating from here on, and a master no longer admits retries. */
    static final int LAST_PERCENT = 96;

    final long used;
    final long size;
    final long logStart;
    final long logEnd;

    Disk(long used, long size, long logStart, long logEnd) {
        this.used = used;
        this.size = size;
        this.logStart = logStart;
        this.logEnd = logEnd;
    }

    /** Like {@code df} and RocketMQ, this leaves out the blocks that are reserved for root. */
    static Disk measure(File directory, Broker broker) {
        long used = directory.getTotalSpace() - directory.getFreeSpace();
        long size = used + directory.getUsableSpace();
        if (size <= 0) {
            throw new IllegalStateException("cannot measure the disk of " + directory);
        }
        return new Disk(used, size, broker.logStart(), broker.logEnd());
    }

    long percent() {
        return used * 100 / size;
    }

    /** Returns the bytes above a percentage, once the log starts at {@code start}. */
    long excess(int percent, long start) {
        long deleted = Math.max(0, Math.min(start, logEnd) - logStart);
        return used - deleted - size / 100 * percent;
    }

    /** Returns the size to which the log can grow before new messages are rejected. */
    long room() {
        return Math.max(1, logEnd - logStart - excess(FULL_PERCENT, logStart));
    }

    boolean isMostlyOtherData() {
        return logEnd - logStart < used / 2;
    }
}
