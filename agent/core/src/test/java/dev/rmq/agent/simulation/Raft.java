package dev.rmq.agent.simulation;

import java.util.ArrayDeque;
import java.util.Queue;

/** The controllers' replicated log, reduced to a leader, its quorum, and the committed state. */
final class Raft {
    /** DLedger's leader steps down after three missed heartbeats of 2 s. */
    private static final int STEP_DOWN_MS = 6000;

    SyncState state;

    /** Null during a leader election. */
    Controller leader;

    long leaderSince;

    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Queue<Runnable> uncommitted = new ArrayDeque<>();
    private long quorumAt;
    private long electionEndsAt;

    Raft(Cluster cluster) {
        this.cluster = cluster;
        scheduler = cluster.scheduler;
    }

    /** A write without a quorum stays in the log, and commits if the same leader regains one. */
    void write(Runnable change) {
        uncommitted.add(change);
        step();
    }

    void step() {
        if (leader != null && hasQuorum(leader)) {
            quorumAt = scheduler.now;
            while (!uncommitted.isEmpty()) {
                uncommitted.poll().run();
            }
        } else if (leader != null && (!leader.isUp || scheduler.now - quorumAt >= STEP_DOWN_MS)) {
            leader.trace("is no longer the leader");
            leader = null;
            uncommitted.clear();
            electionEndsAt = quorumAt + scheduler.between(7000, 19_000);
        } else if (leader == null && scheduler.now >= electionEndsAt) {
            Controller candidate = cluster.controllers.get(scheduler.between(0, 2));
            if (hasQuorum(candidate)) {
                candidate.trace("is the leader");
                leader = candidate;
                leaderSince = scheduler.now;
                quorumAt = scheduler.now;
            }
        }
    }

    private boolean hasQuorum(Controller candidate) {
        for (Controller peer : cluster.controllers) {
            if (peer != candidate
                    && peer.isRunning()
                    && candidate.isRunning()
                    && candidate.reaches(peer)) {
                return true;
            }
        }
        return false;
    }
}
