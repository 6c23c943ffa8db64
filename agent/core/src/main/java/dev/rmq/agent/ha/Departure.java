package dev.rmq.agent.ha;

import java.util.ArrayList;
import java.util.List;

/**
 * The preStop hook with forwarding: wait for a good moment, switch over, and forward requests until
 * clients have the new route.
 */
final class Departure {
    /**
     * A drain may evict the leading controller too. It stops responding within this time, and
     * brokers find its successor within this time.
     */
    private static final int STABLE_LEADER_MS = 4000;

    /** A broker knows a consumer after a route refresh and a heartbeat, which take 30 s each. */
    private static final int KNOWS_CONSUMERS_MS = 62_000;

    private static final int MAX_WAIT_MS = 45_000;

    /** Controllers without a leader after this time are gone. */
    private static final int MAX_ELECTION_MS = 20_000;

    private static final int MASTER_GONE_MS = 5000;

    /** Clients refresh their routes every 30 s. The maximum allows for one failed refresh. */
    private static final int MIN_FORWARD_MS = 35_000;

    private static final int MAX_FORWARD_MS = 65_000;

    /** A group that accepts no messages for this long needs this broker back as a replica. */
    private static final int MAX_OUTAGE_MS = 10_000;

    private static final int CALM_INTERVAL_MS = 500;

    private final StateMachine machine;
    private final Relay relay;
    private final Seniority seniority;
    private final long startedAt;
    private final Poll poll;
    private final Successors successors;
    private boolean isConnected;
    private boolean isWaiting = true;
    private Switchover switchover;
    private boolean hasHeld;
    private Member polled;
    private Member target;
    private long forwardingAt = StateMachine.NEVER;
    private long writableAt;

    Departure(StateMachine machine, Relay relay, Seniority seniority) {
        this.machine = machine;
        this.relay = relay;
        this.seniority = seniority;
        startedAt = machine.now;
        poll = new Poll(machine);
        successors = new Successors(machine);
        relay.announceStop();
    }

    boolean isSwitchingOver() {
        return switchover != null;
    }

    /** Returns true when the broker may stop. {@code status} is null if it is unknown. */
    boolean step(HaStatus status) {
        machine.controllers.step(
                isWaiting || target != null ? CALM_INTERVAL_MS : StateMachine.TICK_MS);
        if (isWaiting && successors.areAllLeaving()) {
            machine.log("no switchover: every other broker of the group is stopping or gone");
            return true;
        }
        if (isWaiting) {
            if (machine.since(startedAt) < MAX_WAIT_MS && shouldWait(status)) {
                return false;
            }
            isWaiting = false;
            switchover =
                    new Switchover(
                            machine, machine.group.self, "is stopping", seniority, this::hold);
        }
        if (switchover != null && switchover.step()) {
            switchover = null;
        }
        if (hasHeld) {
            followMaster();
        }
        if (switchover != null || hasHeld && isNeeded()) {
            return false;
        }
        relay.release();
        return true;
    }

    /** A replica waits too: its master accepts no message until the controllers have removed it. */
    private boolean shouldWait(HaStatus status) {
        GroupState state = machine.controllers.state;
        Group group = machine.group;
        if (state == null
                || status == null
                || machine.controllers.downtime() > MAX_ELECTION_MS
                || !state.inSync.containsKey(group.self.advertised)
                || (status.isMaster
                        ? !status.hasConnections()
                        : status.lastReadAge > MASTER_GONE_MS)) {
            return false;
        }
        List<Member> replicas = state.inSyncReplicas(group);
        if (status.isMaster && !replicas.isEmpty()) {
            connect(replicas);
            replicas.sort(seniority);
            if (seniority.joinedAt(replicas.get(0)) > machine.now - KNOWS_CONSUMERS_MS) {
                return true;
            }
        }
        long stableAt = Math.max(startedAt, machine.controllers.changedAt) + STABLE_LEADER_MS;
        return machine.controllers.after(stableAt) == null;
    }

    private void connect(List<Member> replicas) {
        if (!isConnected) {
            isConnected = true;
            List<String> addresses = new ArrayList<>();
            replicas.forEach(replica -> addresses.add(replica.address));
            relay.connect(addresses);
            machine.log(
                    "%s is stopping: waiting up to %d s for stable controllers and replicas",
                    machine.group.self.pod, MAX_WAIT_MS / 1000);
        }
    }

    private boolean hold() {
        hasHeld = true;
        writableAt = machine.now;
        return relay.hold();
    }

    /** Forwards only to a master that accepts sends, because a request is never sent twice. */
    private void followMaster() {
        Group group = machine.group;
        Call call = poll.take();
        HaStatus status = HaStatus.of(call);
        if (status != null
                && status.isMaster
                && status.inSyncReplicas + 1 >= group.minInSyncReplicas) {
            if (target == null || !target.pod.equals(polled.pod)) {
                machine.log("forwarding client requests to %s", polled.pod);
            }
            target = polled;
            writableAt = machine.now;
            forwardingAt = forwardingAt == StateMachine.NEVER ? machine.now : forwardingAt;
            relay.forwardTo(target.address);
        } else if (status != null || call != null && call.response.isConnectFailure()) {
            target = null;
            relay.hold();
        }
        Member master = group.find(machine.controllers.state.master);
        if (master != null && !group.isSelf(master.advertised)) {
            poll.send(
                    master.address,
                    target == null ? StateMachine.TICK_MS / 2 : CALM_INTERVAL_MS,
                    () -> {
                        polled = master;
                        return Requests.haStatus();
                    });
        }
    }

    private boolean isNeeded() {
        if (machine.since(writableAt) >= MAX_OUTAGE_MS) {
            machine.log("no forwarding: no other broker accepts messages");
            return false;
        }
        long elapsed = forwardingAt == StateMachine.NEVER ? 0 : machine.since(forwardingAt);
        if (elapsed < MIN_FORWARD_MS || elapsed < MAX_FORWARD_MS && !relay.isIdle()) {
            return true;
        }
        machine.log("forwarding ended after %d s", elapsed / 1000);
        return false;
    }
}
