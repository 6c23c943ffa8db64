package dev.rmq.broker.retention;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What a master knows about its replicas' disks, from their reports. */
final class Replicas {
    /** A replica reports every second. */
    private static final long FRESH_MS = 15_000;

    /** For this long, the master avoids deleting what a silent replica has yet to copy. */
    private static final long REMEMBERED_MS = 3_600_000;

    private final Map<String, Report> reports = new ConcurrentHashMap<>();

    private static final class Report {
        Disk disk;
        String releasesHash;
        long time;
    }

    void onReport(String replica, Disk disk, String releasesHash, long now) {
        Report report = new Report();
        report.disk = disk;
        report.releasesHash = releasesHash;
        report.time = now;
        reports.put(replica, report);
    }

    /** Returns the fresh reports, by Pod name. */
    Map<String, Disk> disks(long now) {
        Map<String, Disk> disks = new ConcurrentHashMap<>();
        reports.forEach((replica, report) -> {
            if (now - report.time < FRESH_MS) {
                disks.put(replica, report.disk);
            }
        });
        return disks;
    }

    /** Returns the first position that a replica lacks and can still copy. */
    long firstMissing(long logStart, long now) {
        long first = Hold.NOTHING;
        for (Report report : reports.values()) {
            long end = report.disk.logEnd <= 0 ? logStart : report.disk.logEnd;
            if (now - report.time < REMEMBERED_MS && end >= logStart) {
                first = Math.min(first, end);
            }
        }
        return first;
    }

    /** Returns true if every replica that reports has stored these releases. */
    boolean haveReleases(String hash, long now) {
        for (Report report : reports.values()) {
            if (now - report.time < FRESH_MS && !report.releasesHash.equals(hash)) {
                return false;
            }
        }
        return true;
    }
}
