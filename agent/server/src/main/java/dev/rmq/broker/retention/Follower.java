package dev.rmq.broker.retention;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Transport;

import java.util.function.BooleanSupplier;

/** A replica reports its disk to the master, and deletes only what the master has deleted. */
final class Follower {
    private static final int TIMEOUT_MS = 3000;
    private static final int MAX_FILES = 100;

    /** Messages that were in flight when the master deleted them arrive within these rounds. */
    private static final int PATIENCE_ROUNDS = 10;

    private final Transport transport;
    private final Log log;
    private final Releases releases;
    private final String brokerName;

    /** The master's log in an earlier response. Its end has the copies of what it had deleted. */
    private long masterStart;

    private long masterEnd;

    /** The end of the master's log in the last response. */
    volatile long latestEnd;

    private long ownEnd;
    private int roundsBehind;

    Follower(Transport transport, Log log, Releases releases, String brokerName) {
        this.transport = transport;
        this.log = log;
        this.releases = releases;
        this.brokerName = brokerName;
    }

    /** Throws if the master does not respond. */
    void round(String master, Disk disk, boolean needsSpace, BooleanSupplier isReplica) {
        Request request =
                new Request(RequestCode.RETENTION)
                        .with("action", "report")
                        .with("brokerName", brokerName)
                        .with("replica", Retention.POD)
                        .with("used", disk.used)
                        .with("size", disk.size)
                        .with("start", disk.logStart)
                        .with("end", disk.logEnd)
                        .with("releases", releases.save().hashCode());
        Response response = transport.call(String.valueOf(master), request, TIMEOUT_MS);
        Json state = response.json();
        if (!state.isPresent()) {
            throw new IllegalStateException(
                    master == null ? "there is no master" : master + " " + response.problem());
        }
        if (state.get("releases").isPresent() && isReplica.getAsBoolean()) {
            releases.read(state.get("releases"));
            releases.save();
        }

        long start = state.get("start").number(0);
        latestEnd = state.get("end").number(0);
        boolean isStuck = disk.logEnd == ownEnd && ownEnd > 0 && ownEnd < start;
        roundsBehind = isStuck ? roundsBehind + 1 : 0;
        ownEnd = disk.logEnd;

        boolean hasCopies = disk.logEnd >= masterEnd;
        long limit = needsSpace ? start : hasCopies ? Math.min(masterStart, start) : 0;
        for (Log.Segment file : log.oldest(MAX_FILES, segment -> segment.end <= limit)) {
            if (!log.delete(file)) {
                break;
            }
        }
        if (hasCopies) {
            masterStart = start;
            masterEnd = state.get("end").number(Long.MAX_VALUE);
        }
    }

    /** Returns true if this replica's log ends before the master's begins. */
    boolean isLeftBehind() {
        return roundsBehind >= PATIENCE_ROUNDS;
    }
}
