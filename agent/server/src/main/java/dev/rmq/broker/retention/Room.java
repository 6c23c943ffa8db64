package dev.rmq.broker.retention;

import java.util.Map;

/**
 * The log positions up to which a broker group admits each kind of write, as of one measurement.
 *
 * <p>The reserve above the gate has a margin, and one log file. A write that advances the oldest
 * hold copies a message to the log's end, but its file is freed only as a whole. So such writes
 * share that one file, and each kind leaves a part of the margin to the more important ones.
 */
final class Room {
    /** A small disk gets room for this many rounds of traffic, even below its usual limit. */
    private static final int LEAD_ROUNDS = 20;

    /** The least that consumed messages leave free below the gate. */
    private static final int HEADROOM_PERCENT = 5;

    /** New messages are rejected from here on. */
    final long gate;

    /** The limit of due messages and commits that do not advance the oldest hold. */
    final long background;

    /** The same for the deliveries to POP consumers, which write checkpoints. */
    final long checkpoints;

    /** Nothing is written from here on. */
    final long top;

    /** A write advances the oldest hold if its message is this close to that hold. */
    final long window;

    /** The broker whose disk has the lowest gate. */
    final String pod;

    final Disk disk;

    private final Map<String, Disk> disks;
    private final long margin;
    private final long bytesPerRound;

    /** {@code disks} has the disks of the group by Pod name, and {@code master} is one of them. */
    Room(String master, Map<String, Disk> disks, long bytesPerRound) {
        this.disks = disks;
        this.bytesPerRound = bytesPerRound;
        Disk own = disks.get(master);
        String fullestPod = master;
        Disk fullest = own;
        long lowestTop = own.endAt(own.top());
        for (Map.Entry<String, Disk> member : disks.entrySet()) {
            // Other data on one replica's disk must not stop the group.
            if (!member.getValue().isMostlyOtherData()) {
                Disk copy = member.getValue().withLogOf(own);
                if (copy.room() < fullest.room()) {
                    fullestPod = member.getKey();
                    fullest = copy;
                }
                lowestTop = Math.min(lowestTop, copy.endAt(copy.top()));
            }
        }
        pod = fullestPod;
        disk = fullest;
        top = lowestTop;
        gate = disk.endAt(disk.gate());
        margin = Math.max(0, top - disk.fileSize - gate);
        window = Math.max(margin / 5, disk.fileSize / 16);
        background = gate + margin / 10;
        checkpoints = gate + margin / 5;
    }

    /** Returns the limit of the retries that advance the oldest hold. */
    long retries(Front front) {
        return limit(front, 10);
    }

    /** Returns the limit of the sends of the consumers that advance the oldest hold. */
    long forwards(Front front) {
        return limit(front, 17);
    }

    /**
     * Returns the limit of single retries, so that one bad message cannot block the oldest hold.
     */
    long probes(Front front) {
        return limit(front, 19);
    }

    private long limit(Front front, int twentiethsOfMargin) {
        long passed = front == null ? 0 : front.passed - disk.logStart;
        // A file that is passed as a whole is deleted within seconds, after its copies.
        long freed = passed < disk.fileSize ? Math.max(0, passed) : 0;
        return Math.min(top, gate + margin * twentiethsOfMargin / 20 + freed);
    }

    /** Returns true if new messages are rejected, or will be within seconds. */
    boolean isFull(long logEnd) {
        return logEnd + LEAD_ROUNDS / 4 * bytesPerRound >= gate;
    }

    /** Returns true if any broker of the group needs the space of a file. */
    boolean needs(Log.Segment file, int cleanPercent, boolean isReplicated) {
        long lead = (isReplicated ? LEAD_ROUNDS : LEAD_ROUNDS / 4) * bytesPerRound;
        for (Disk member : disks.values()) {
            long highest = member.gate() - member.share(HEADROOM_PERCENT);
            long usual = Math.min(member.share(cleanPercent), highest);
            long limit = Math.min(isReplicated ? usual : member.urgent(), member.gate() - lead);
            if (member.excess(limit, file.start) > 0) {
                return true;
            }
        }
        return false;
    }
}
