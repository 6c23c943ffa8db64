package dev.rmq.agent.simulation;

import java.util.BitSet;
import java.util.Map;
import java.util.function.Supplier;

/** Runs one schedule until the cluster has recovered, and judges the result. */
final class Run {
    /** After the last repair: a controller election, their 30 s scan, and a margin. */
    static final int RECOVERY_MS = 60_000;

    /** A run continues for this long after its recovery, to catch late reactions. */
    private static final int SETTLE_MS = 4000;

    private static final int STEP_MS = 100;

    final Cluster cluster;
    final BitSet lost;

    /** The time from the last repair to the full recovery. */
    long recoveryMillis;

    private Run(Schedule schedule, Supplier<Defect> defects) {
        cluster = new Cluster(schedule, defects);
        schedule.injectInto(cluster);
        try {
            runUntilRecovered();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(this + "failed with " + e, e);
        }
        lost = cluster.ledger.lost(cluster.master());
    }

    static Run withoutAgents(Schedule schedule) {
        return new Run(schedule, null);
    }

    static Run withAgents(Schedule schedule) {
        return withDefect(schedule, () -> Defect.NONE);
    }

    static Run withDefect(Schedule schedule, Supplier<Defect> defects) {
        Run run = new Run(schedule, defects);
        if (!run.lost.isEmpty()) {
            run.cluster.invariants.violate(Rule.NO_LOSS, run.describeLoss());
        }
        return run;
    }

    private void runUntilRecovered() {
        Scheduler scheduler = cluster.scheduler;
        long faultAt = cluster.schedule.lastFaultAt;
        long unhealthyAt = faultAt;
        while (scheduler.now - Math.max(faultAt, unhealthyAt) < SETTLE_MS) {
            scheduler.runFor(STEP_MS);
            cluster.raft.step();
            faultAt = cluster.activeFaults > 0 ? Math.max(faultAt, scheduler.now) : faultAt;
            String problem = problem();
            unhealthyAt = problem != null ? scheduler.now : unhealthyAt;
            // A stopping master waits for up to 45 s, and then forwards for up to 65 s.
            long limit = RECOVERY_MS + (cluster.schedule.forwards ? 110_000 : 0);
            if (scheduler.now - faultAt > limit || scheduler.now > 5 * limit) {
                cluster.invariants.violate(Rule.RECOVERS, String.valueOf(problem));
                break;
            }
        }
        recoveryMillis = Math.max(0, unhealthyAt - faultAt);
    }

    /** Returns null if the cluster is healthy. */
    private String problem() {
        SyncState state = cluster.raft.state;
        if (cluster.raft.leader == null || state.master == null || !state.master.isListening()) {
            return "the group has no master, or the controllers have no leader";
        }
        if (cluster.scheduler.now - cluster.client.acknowledgedAt > 1000) {
            return "sends fail";
        }
        for (Broker broker : cluster.brokers) {
            if (broker.isUp && broker.isFenced()) {
                return "a fence remains";
            }
            if (broker.isUp
                    && (broker.isStopping()
                            || !state.contains(broker)
                            || broker.replicas.master != state.master)) {
                return "a broker is not in sync";
            }
        }
        return null;
    }

    private String describeLoss() {
        for (int message : lost.stream().toArray()) {
            String cause = cluster.ledger.cause(message);
            if (cause != null) {
                return "message " + message + " is lost because " + cause;
            }
        }
        return "messages " + lost + " are lost";
    }

    Map<Rule, String> violations() {
        return cluster.invariants.violations;
    }

    @Override
    public String toString() {
        return cluster.schedule + "\n" + cluster.scheduler.trace();
    }
}
