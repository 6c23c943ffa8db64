package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Request;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Replaces a live master without losing a message: fence, drain, verify, elect.
 *
 * <p>An unfenced master would continue without the elected replica, and acknowledge messages that
 * the new master lacks. If any step fails, no election happens, and {@link Fence} lifts the fence.
 */
final class Switchover {
    /** Elections are requested for this long after the fence. */
    static final int ELECTION_WINDOW_MS = 10_000;

    private static final int PREPARE_TIMEOUT_MS = 5000;
    private static final int HOLD_TIMEOUT_MS = 500;

    /** The broker registers with the name servers before it responds. */
    private static final int FENCE_TIMEOUT_MS = 5000;

    /** After this time, the fence is read back instead: one name server may be unreachable. */
    private static final int REGISTRATION_MS = 300;

    /** Sends that passed the fence just before it closed are in the commit log after this time. */
    private static final int APPEND_MS = 100;

    private static final int MAX_EVIDENCE_AGE_MS = 1500;
    private static final int RETRY_MS = 500;
    private static final int FOLLOW_INTERVAL_MS = 300;
    private static final int TIMEOUT_MS = 25_000;

    private enum Phase {
        PREPARE,
        HOLD,
        FENCE,
        DRAIN,
        ELECT,
        FOLLOW
    }

    private final StateMachine machine;
    private final Member master;
    private final String address;
    private final String reason;
    private final Comparator<Member> preference;
    private final BooleanSupplier hold;
    private final long startedAt;
    private final int fence;
    private final Poll readBack;
    private final Poll drain;
    private final List<Call> checks = new ArrayList<>();
    private final List<Follower> followers = new ArrayList<>();
    private Phase phase = Phase.PREPARE;
    private long epoch;
    private List<Member> candidates;
    private long heldAt;
    private long fencedAt;
    private long checkedAt = StateMachine.NEVER;
    private long attemptedAt = StateMachine.NEVER;

    /**
     * The end of the fenced master's commit log, which the new master must have reached. Since
     * 5.4.0, a master continues without a disconnected replica before the controllers know.
     */
    private long fencedOffset = -1;

    /** The results of the last round of checks: the master's config, and a responsive candidate. */
    private BrokerConfig config;

    private Member target;
    private boolean isAnnounced;
    private boolean isMasterBlocked;
    private Call fencing;
    private Call election;
    private Call demotion;

    Switchover(StateMachine machine, Member master, String reason) {
        this(machine, master, reason, (one, other) -> 0, () -> true);
    }

    /**
     * Creates a switchover that clients do not notice.
     *
     * @param preference sorts the best successor first
     * @param hold makes the master queue requests, and returns true once none can reach the fence
     */
    Switchover(
            StateMachine machine,
            Member master,
            String reason,
            Comparator<Member> preference,
            BooleanSupplier hold) {
        this.preference = preference;
        this.hold = hold;
        this.machine = machine;
        this.master = master;
        this.reason = reason;
        address = machine.group.addressOf(master);
        startedAt = machine.now;
        fence = BrokerConfig.newFence(machine);
        readBack = new Poll(machine);
        drain = new Poll(machine);
        machine.controllers.refresh();
    }

    /** Replaces this Pod's blocked broker with a replica that serves clients without passwords. */
    static Switchover toOpenReplica(StateMachine machine) {
        Switchover switchover = new Switchover(machine, machine.group.self, "serves no client");
        switchover.isMasterBlocked = true;
        return switchover;
    }

    /** Returns true when the switchover has ended, with or without a new master. */
    boolean step() {
        GroupState state = machine.controllers.after(startedAt);
        if (phase == Phase.PREPARE) {
            return prepare(state);
        }
        if (phase == Phase.HOLD) {
            return fenceWhenHeld();
        }
        if (phase != Phase.FOLLOW && state != null && state.masterEpoch != epoch) {
            phase = Phase.FOLLOW;
        }
        if (phase == Phase.FOLLOW) {
            return follow(state);
        }
        if (election == null && machine.since(fencing.sentAt) > ELECTION_WINDOW_MS
                || machine.since(startedAt) > TIMEOUT_MS) {
            return abort("no replica was elected in time");
        }
        if (phase == Phase.FENCE && fencing.isDone() && !fencing.isSuccess()) {
            return abort("it " + fencing.response.problem());
        }
        if (phase == Phase.FENCE && isFenced()) {
            fencedAt = machine.now;
            phase = Phase.DRAIN;
        }
        if (phase == Phase.DRAIN && isDrained()) {
            phase = Phase.ELECT;
        }
        return phase == Phase.ELECT && state != null && elect(state);
    }

    private boolean prepare(GroupState state) {
        if (state != null && !state.master.equals(master.advertised)) {
            return true;
        }
        if (machine.since(startedAt) > PREPARE_TIMEOUT_MS) {
            return abort(state == null ? "no controller responds" : "no in-sync replica responds");
        }
        if (state != null && state.inSyncReplicas(machine.group).isEmpty()) {
            return abort("no replica is in sync");
        }
        if (state == null || !check(state)) {
            return false;
        }
        machine.log("switchover: %s %s; fencing it to elect %s", master.pod, reason, target.pod);
        epoch = state.masterEpoch;
        heldAt = machine.now;
        phase = Phase.HOLD;
        return fenceWhenHeld();
    }

    private boolean fenceWhenHeld() {
        if (!hold.getAsBoolean() && machine.since(heldAt) < HOLD_TIMEOUT_MS) {
            return false;
        }
        // Replicas may ask the name servers before the new master registers, so the old master
        // advertises the new one. If it is stopping, the new master must not wait for it.
        boolean isStopping = machine.group.isSelf(master.advertised) && !isMasterBlocked;
        String learner = isStopping ? "asyncLearner=true\n" : "";
        fencing =
                machine.send(address, config.update(fence, target.host, learner), FENCE_TIMEOUT_MS);
        candidates.forEach(candidate -> followers.add(new Follower(machine, candidate)));
        checkedAt = StateMachine.NEVER;
        phase = Phase.FENCE;
        return false;
    }

    /** Returns true once for each completed round of checks, and starts the next round. */
    private boolean check(GroupState state) {
        if (!checks.isEmpty()) {
            if (!checks.stream().allMatch(Call::isDone)) {
                return false;
            }
            config =
                    machine.since(checkedAt) <= MAX_EVIDENCE_AGE_MS
                            ? BrokerConfig.of(checks.get(0))
                            : null;
            target = null;
            for (int i = candidates.size() - 1; i >= 0; i--) {
                Member candidate = candidates.get(i);
                HaStatus status = HaStatus.of(checks.get(i + 1));
                if (status != null
                        && status.maxOffset >= fencedOffset
                        && state.inSync.containsKey(candidate.advertised)) {
                    target = candidate;
                }
            }
            checks.clear();
            return config != null && target != null;
        }
        if (machine.since(checkedAt) >= RETRY_MS) {
            checkedAt = machine.now;
            candidates = state.inSyncReplicas(machine.group);
            candidates.sort(preference);
            checks.add(machine.send(address, Requests.config()));
            for (Member candidate : candidates) {
                String at = machine.group.addressOf(candidate);
                Request status =
                        isMasterBlocked ? Requests.haStatus().unsigned() : Requests.haStatus();
                checks.add(machine.send(at, status));
            }
        }
        return false;
    }

    /** Returns true once the master has confirmed the fence, or reports it in its config. */
    private boolean isFenced() {
        BrokerConfig current = BrokerConfig.of(readBack.take());
        if (fencing.isSuccess() || current != null && current.minInSyncReplicas == fence) {
            return true;
        }
        if (machine.since(fencing.sentAt) >= REGISTRATION_MS) {
            readBack.send(address, RETRY_MS, Requests::config);
        }
        return false;
    }

    /** Returns true once no send can be waiting for replication. */
    private boolean isDrained() {
        long fenced = machine.since(fencedAt) - APPEND_MS;
        HaStatus status = HaStatus.of(drain.take());
        if (status != null
                && status.isMaster
                && (status.isFullyReplicated() || fenced >= machine.group.slaveTimeoutMillis)) {
            fencedOffset = status.maxOffset;
            return true;
        }
        if (fenced >= 0) {
            drain.send(address, APPEND_MS, Requests::haStatus);
        }
        return false;
    }

    private boolean elect(GroupState state) {
        if (election != null) {
            if (!election.isDone()) {
                return false;
            }
            // The next attempt needs a view from after this one: it must not depose the new master.
            attemptedAt = machine.now;
            election = null;
            machine.controllers.refresh();
            return false;
        }
        if (state.requestedAt < attemptedAt
                || !check(state)
                || machine.since(state.requestedAt) > MAX_EVIDENCE_AGE_MS) {
            return false;
        }
        if (config.minInSyncReplicas != fence) {
            return abort("its fence was changed");
        }
        election =
                machine.send(
                        machine.controllers.leader,
                        Requests.elect(machine.group, state.inSync.get(target.advertised)));
        return false;
    }

    /** Waits until the new master has an in-sync replica, so that it accepts sends. */
    private boolean follow(GroupState state) {
        if (machine.since(startedAt) > TIMEOUT_MS) {
            machine.log(
                    "switchover: the new master has no in-sync replica after %d s",
                    TIMEOUT_MS / 1000);
            return true;
        }
        boolean isIdle = true;
        for (Follower follower : followers) {
            isIdle &= follower.advance();
        }
        if (state == null || state.master.isEmpty()) {
            return false;
        }
        // With ACL, the old master rejects the controller's notification. It must be drained first.
        if (demotion == null && machine.group.hasAcl && fencedOffset >= 0) {
            demotion = machine.send(address, Requests.roleChanged(state));
        }
        isIdle &= demotion == null || demotion.isDone();
        int inSync = state.inSync.size() - (state.inSync.containsKey(master.advertised) ? 1 : 0);
        if (!isAnnounced || inSync < Math.min(2, followers.size())) {
            isAnnounced = true;
            followers.forEach(follower -> follower.start(state, FOLLOW_INTERVAL_MS));
            return false;
        }
        if (isIdle) {
            double seconds = machine.since(startedAt) / 1000.0;
            machine.log(
                    "switchover finished after %.1f s: %s", seconds, state.describe(machine.group));
        }
        return isIdle;
    }

    private boolean abort(String why) {
        machine.log("no switchover: %s %s, but %s", master.pod, reason, why);
        return true;
    }
}
