package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Response;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The decisions of the sidecar: early failover, repair of replication, and broker restarts.
 *
 * <p>Safety rule: it never causes the loss of an acknowledged message that RocketMQ alone would
 * have kept. When evidence is missing or old, or its own loop is late, it leaves the decision to
 * the controllers.
 */
public final class Coordinator extends StateMachine {
    private static final int STATUS_INTERVAL_MS = 500;
    private static final int MAX_STATUS_AGE_MS = 2000;
    private static final int IDLE_INTERVAL_MS = 3000;
    private static final int DEGRADED_INTERVAL_MS = 1000;

    /** How long after a change the group is polled at the failover rate. */
    private static final int ALERT_MS = 5000;

    /** How long after its own failover a replica is reconnected, even with `copying` off. */
    private static final int AFTER_FAILOVER_MS = 15_000;

    private static final int NOT_REPLICATING_MS = 10_000;

    /** A master denies a new Pod until the DNS caches have its address, after about 35 s. */
    private static final int NOT_ADMITTED_MS = 60_000;

    private static final int HUNG_MS = 300_000;
    private static final int RESTART_INTERVAL_MS = 30_000;

    private final String podIp;
    private final Set<String> disabled;
    private final Poll localPoll = new Poll(this);
    private final Poll masterPoll = new Poll(this);
    private final Silence local = new Silence();
    private final Follower follower;
    private final Map<String, StaleMaster> outOfSync = new HashMap<>();

    /** The current master and epoch. A change resets the fields of the next block. */
    private String term = "";

    private long termAt = NEVER;
    private Failover failover;
    private GuardCheck guardCheck;
    private SwitchoverRequests switchoverRequests;
    private long masterReachableAt = NEVER;
    private long replicatingAt = NEVER;

    private Switchover switchover;
    private GroupState noted;
    private String logged = "";
    private long alertAt = NEVER;
    private long failoverAt = NEVER;
    private long answeredAt = NEVER;
    private long notHungAt = NEVER;
    private long restartedAt = NEVER;
    private long storedEpoch;
    private long storedEpochAt;

    /**
     * Creates a coordinator.
     *
     * @param podIp this Pod's IP address, as {@code InetAddress.getHostAddress} writes it
     * @param disabled the switches that are off: election, copying, masters, epochs
     * @param seed a random number, different for each process
     */
    public Coordinator(
            Group group, String podIp, Set<String> disabled, long seed, Actions actions) {
        super(group, seed, actions);
        this.podIp = podIp;
        this.disabled = disabled;
        follower = new Follower(this, group.self);
    }

    /** Reports the last epoch in the broker's epoch file. */
    public void onStoredEpoch(long time, long epoch) {
        if (epoch != storedEpoch) {
            storedEpoch = epoch;
            storedEpochAt = time;
        }
    }

    /** Reports that the broker's epoch file was repaired. The broker reads it only at startup. */
    public void onEpochFileRestored() {
        restartedAt = NEVER;
        restart("it recorded a wrong start offset for its epoch; the epoch file is restored");
    }

    @Override
    void step() {
        boolean isUrgent = failover != null || switchover != null || since(alertAt) < ALERT_MS;
        pollLocalBroker(failover != null ? Failover.POLL_MS : STATUS_INTERVAL_MS);
        follower.advance();
        GroupState state = controllers.state;
        boolean isDegraded =
                state == null
                        || !state.outOfSync.isEmpty()
                        || switchoverRequests != null && switchoverRequests.isPending();
        controllers.step(
                isUrgent ? Failover.POLL_MS : isDegraded ? DEGRADED_INTERVAL_MS : IDLE_INTERVAL_MS);
        state = controllers.state;
        if (state == null) {
            return;
        }
        noteChanges(state);
        if (switchover != null && switchover.step()) {
            switchover = null;
        }
        if (since(answeredAt) > MAX_STATUS_AGE_MS) {
            failover = null;
            masterReachableAt = now;
            replicatingAt = now;
            return;
        }
        // A broker that rejected its role has no status, but may still need a repair.
        boolean hasStatus = local.status != null && local.status.requestedAt == answeredAt;
        boolean isMaster = hasStatus && local.status.isMaster;
        Member master = group.find(state.master);
        if (isEnabled("election") && group.canFence) {
            boolean isCandidate =
                    master != null
                            && hasStatus
                            && !isMaster
                            && !group.isSelf(state.master)
                            && state.inSync.containsKey(group.self.advertised);
            boolean isGuarded = master != null && guardCheck.step(master);
            watchMaster(isCandidate && isGuarded ? master : null);
            watchSwitchoverRequests(isCandidate ? master : null, state);
        }
        if (master != null && controllers.after(now - 2 * DEGRADED_INTERVAL_MS) != null) {
            repairReplication(master, state, isMaster);
            demoteStaleMasters(state);
            checkEpoch(state);
        } else {
            replicatingAt = now;
        }
    }

    private boolean isEnabled(String name) {
        return !disabled.contains(name);
    }

    private void pollLocalBroker(int intervalMillis) {
        Call call = localPoll.take();
        localPoll.send(group.local, intervalMillis, Requests::haStatus);
        if (call == null) {
            return;
        }
        if (call.response.isAnswered()) {
            answeredAt = call.sentAt;
        }
        // A broker that is recovering its store refuses connections, for up to an hour.
        if (call.response.isAnswered() || call.response.outcome == Response.Outcome.REFUSED) {
            notHungAt = now;
        } else if (since(Math.max(notHungAt, lateAt)) >= HUNG_MS) {
            restart("it has not responded for %s s", HUNG_MS / 1000);
        }
        HaStatus previous = local.status;
        HaStatus status = HaStatus.of(call);
        if (status != null) {
            local.observe(status);
            if (previous == null
                    || previous.isMaster != status.isMaster
                    || previous.isReceiving && !status.isReceiving
                    || !previous.masterHaAddress.isEmpty()
                            && !previous.masterHaAddress.equals(status.masterHaAddress)) {
                alertAt = now;
            }
        }
    }

    private void noteChanges(GroupState state) {
        if (state == noted) {
            return;
        }
        noted = state;
        String description = state.describe(group);
        if (!description.equals(logged)) {
            logged = description;
            actions.log(description);
        }
        String current = state.master + " " + state.masterEpoch;
        if (!current.equals(term)) {
            term = current;
            termAt = now;
            alertAt = now;
            failover = null;
            guardCheck = new GuardCheck(this);
            switchoverRequests = null;
            outOfSync.clear();
            masterReachableAt = now;
            replicatingAt = now;
        }
    }

    /** {@code master} is null unless this broker could replace it. */
    private void watchMaster(Member master) {
        if (master == null) {
            masterReachableAt = now;
        }
        long silentSince = Math.max(local.heardAt, Math.max(masterReachableAt, lateAt));
        if (since(silentSince) < Failover.SUSPECT_AFTER_MS) {
            failover = null;
            return;
        }
        if (failover == null) {
            failover = new Failover(this, master, local);
        }
        if (failover.isDetached()) {
            failoverAt = now;
        }
        if (!failover.step(silentSince)) {
            masterReachableAt = failover.reachableAt;
            // The replica may have lost the master's address, or be in its 5 s back-off.
            if (masterReachableAt == now
                    && controllers.after(now - Failover.MAX_EVIDENCE_AGE_MS) != null) {
                follower.start(controllers.state, 0);
            }
            failover = null;
        }
    }

    /** Only one replica serves these requests, so that two switchovers cannot compete. */
    private void watchSwitchoverRequests(Member master, GroupState state) {
        List<Member> replicas = state.inSyncReplicas(group);
        if (master == null || switchover != null || !group.isSelf(replicas.get(0).advertised)) {
            switchoverRequests = null;
            return;
        }
        if (switchoverRequests == null) {
            switchoverRequests = new SwitchoverRequests(this, master);
        }
        if (switchoverRequests.step()) {
            switchoverRequests.delete();
            switchover = new Switchover(this, master, "cannot reach the controllers");
        }
    }

    /** A replica that has a former master's address keeps it for as long as that broker runs. */
    private void repairReplication(Member master, GroupState state, boolean isMaster) {
        boolean isElected = group.isSelf(state.master);
        boolean isBehind = !isElected && !state.inSync.containsKey(group.self.advertised);
        boolean mayFollow = isEnabled("copying") || since(failoverAt) < AFTER_FAILOVER_MS;
        if (mayFollow && !isMaster && (isBehind || isElected)) {
            follower.start(
                    state, since(termAt) < ALERT_MS ? Failover.POLL_MS : DEGRADED_INTERVAL_MS);
        }
        Call call = masterPoll.take();
        if (isMaster || !isBehind || !isEnabled("copying")) {
            replicatingAt = now;
            return;
        }
        masterPoll.send(master.address, DEGRADED_INTERVAL_MS, Requests::haStatus);
        if (call == null) {
            return;
        }
        HaStatus ofMaster = HaStatus.of(call);
        // Where the network translates Pod addresses, only the number of connections tells.
        if (ofMaster == null
                || !ofMaster.isMaster
                || ofMaster.hasConnectionFrom(podIp)
                || ofMaster.countConnections() == group.peers().size()) {
            replicatingAt = now;
            return;
        }
        boolean knowsMaster =
                local.status != null && local.status.masterHaAddress.equals(master.haAddress);
        int limit = knowsMaster ? NOT_ADMITTED_MS : NOT_REPLICATING_MS;
        if (since(Math.max(replicatingAt, lateAt)) >= limit) {
            restart("it has not connected to master %s for %s s", master.pod, limit / 1000);
        }
    }

    private void demoteStaleMasters(GroupState state) {
        outOfSync.keySet().retainAll(state.outOfSync.keySet());
        for (String name : state.outOfSync.keySet()) {
            Member broker = group.find(name);
            if (isEnabled("masters")
                    && broker != null
                    && !group.isSelf(name)
                    && !name.equals(state.master)) {
                outOfSync.computeIfAbsent(name, key -> new StaleMaster(this, broker)).step(state);
            }
        }
    }

    /**
     * Controllers that lost their data start again at epoch 1, and a broker rejects an epoch below
     * its own. Each restart of the master causes an election, which raises the epoch.
     */
    private void checkEpoch(GroupState state) {
        if (isEnabled("epochs")
                && group.isSelf(state.master)
                && state.requestedAt > storedEpochAt
                && state.masterEpoch < storedEpoch) {
            restart(
                    "the controllers assigned epoch %s, below its stored epoch %s",
                    state.masterEpoch, storedEpoch);
        }
    }

    private void restart(String format, Object... arguments) {
        if (since(restartedAt) >= RESTART_INTERVAL_MS) {
            restartedAt = now;
            String reason = String.format(format, arguments);
            actions.restartBroker("restarting " + group.self.pod + ": " + reason);
        }
    }
}
