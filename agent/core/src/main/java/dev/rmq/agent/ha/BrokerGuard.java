package dev.rmq.agent.ha;

import java.util.ArrayList;
import java.util.List;

/**
 * The decisions of the agent inside a broker's JVM: health, switchover on shutdown, and fencing.
 *
 * <p>It runs exactly as long as the broker does, so none of this depends on the sidecar.
 */
public final class BrokerGuard extends StateMachine {
    private static final int INTERVAL_MS = 1000;
    private static final int REPLICA_INTERVAL_MS = 2000;

    /** A status or a response counts for the probes for this long. */
    private static final int HEALTH_TIMEOUT_MS = 5000;

    /** Readiness falls back to the broker's own view when no controller responds for this long. */
    private static final int CONTROLLER_GRACE_MS = 2000;

    /** A master asks for a switchover when no controller responds for this long. */
    private static final int ISOLATED_MS = 1000;

    /** A blocked master tries a switchover at this interval. */
    private static final int BLOCKED_INTERVAL_MS = 10_000;

    private final boolean hasElections;
    private final Poll poll = new Poll(this);
    private final Fence fence = new Fence(this);
    private final List<Witness> witnesses = new ArrayList<>();
    private final Seniority seniority = new Seniority();
    private HaStatus status;
    private long respondedAt = NEVER;
    private long reportedAt = NEVER;
    private boolean wasReady;
    private Lease lease;
    private Switchover switchover;
    private Departure departure;
    private boolean isStopping;
    private boolean isBlocked;
    private long switchoverAt = NEVER;

    /**
     * Creates a guard.
     *
     * @param hasElections true if coordinators may replace this broker early
     * @param seed a random number, different for each process
     */
    public BrokerGuard(Group group, boolean hasElections, long seed, Actions actions) {
        super(group, seed, actions);
        this.hasElections = hasElections;
    }

    /** Reports that this broker serves no client of its open cluster, so it must not be master. */
    public void onBlocked() {
        isBlocked = true;
    }

    /** Reports that the preStop hook is waiting. {@code relay} is null without forwarding. */
    public void onPreStop(long time, Relay relay) {
        if (switchover != null || departure != null) {
            return;
        }
        isStopping = true;
        onTick(time);
        if (group.controllers.isEmpty()) {
            actions.finishPreStop();
        } else if (isBlocked) {
            switchover = Switchover.toOpenReplica(this);
        } else if (relay != null) {
            departure = new Departure(this, relay, seniority);
        } else {
            switchover = new Switchover(this, group.self, "is stopping");
            step();
        }
    }

    @Override
    void step() {
        Call call = poll.take();
        poll.send(group.local, INTERVAL_MS, Requests::haStatus);
        if (call != null && call.response.isAnswered()) {
            respondedAt = now;
            status = HaStatus.of(call);
        }
        boolean isMaster = status != null && status.isMaster;
        if (controllers.state != null) {
            seniority.observe(group, controllers.state);
        }
        if (departure != null) {
            if (departure.step(status)) {
                departure = null;
                actions.finishPreStop();
            }
        } else if (switchover != null) {
            controllers.step(TICK_MS);
            if (switchover.step()) {
                switchover = null;
                if (isStopping) {
                    actions.finishPreStop();
                }
            }
        } else if (isMaster && mustResign()) {
            switchoverAt = now;
            switchover = Switchover.toOpenReplica(this);
        } else if (status != null) {
            controllers.step(isMaster || !wasReady ? INTERVAL_MS : REPLICA_INTERVAL_MS);
        }
        reportHealth();
        if (status == null || group.controllers.isEmpty()) {
            return;
        }
        if (isMaster && hasElections) {
            renewLease();
            talkToReplicas();
        } else {
            lease = null;
            witnesses.clear();
        }
        boolean isSwitchingOver =
                switchover != null || departure != null && departure.isSwitchingOver();
        fence.step(status, lease, !isSwitchingOver);
    }

    private boolean mustResign() {
        return isBlocked && !isStopping && since(switchoverAt) >= BLOCKED_INTERVAL_MS;
    }

    private void reportHealth() {
        boolean isAlive = since(respondedAt) <= HEALTH_TIMEOUT_MS;
        boolean isReady = isAlive && status != null && (status.isMaster || isInSync());
        if (isReady != wasReady || since(reportedAt) >= INTERVAL_MS) {
            wasReady = isReady;
            reportedAt = now;
            actions.reportHealth(isAlive, isReady);
        }
    }

    private boolean isInSync() {
        if (group.controllers.isEmpty() || controllers.downtime() >= CONTROLLER_GRACE_MS) {
            return !status.masterHaAddress.isEmpty();
        }
        GroupState state = controllers.state;
        return state != null
                && state.inSync.containsKey(group.self.advertised)
                && !group.isSelf(state.master);
    }

    private void renewLease() {
        GroupState state = controllers.state;
        boolean isConfirmed = state != null && group.isSelf(state.master);
        boolean isAlone =
                isConfirmed
                        && state.inSync.size() == 1
                        && status.inSyncReplicas == 0
                        && (controllers.leader != null || !status.hasConnections());
        // An early election needs two replicas, of which one is in sync.
        if (isAlone || group.members.size() < 3) {
            lease = null;
            return;
        }
        List<Member> replicas = isConfirmed ? state.inSyncReplicas(group) : new ArrayList<>();
        if (replicas.isEmpty()) {
            replicas.addAll(group.peers());
        }
        if (lease == null) {
            lease = new Lease(this);
        }
        lease.step(replicas);
    }

    private void talkToReplicas() {
        if (witnesses.isEmpty()) {
            group.nameServers.forEach(nameServer -> witnesses.add(new Witness(this, nameServer)));
        }
        witnesses.forEach(Witness::step);
        // Controllers that are only slow still receive the broker's heartbeats.
        boolean isIsolated =
                controllers.downtime() >= ISOLATED_MS
                        && since(lateAt) >= ISOLATED_MS
                        && since(controllers.connectFailedAt) <= 2 * REQUEST_TIMEOUT_MS;
        if (isIsolated && since(fence.switchoverRequestedAt) >= SwitchoverRequests.INTERVAL_MS) {
            if (fence.switchoverRequestedAt < controllers.changedAt) {
                log(
                        "%s cannot reach a leading controller: asking its replicas for a"
                                + " switchover",
                        group.self.pod);
            }
            fence.switchoverRequestedAt = now;
            long token = newToken();
            witnesses.forEach(witness -> witness.requestSwitchover(token));
        }
    }
}
