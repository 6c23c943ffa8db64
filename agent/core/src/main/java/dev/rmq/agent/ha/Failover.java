package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One attempt to replace an unreachable master before the controllers' 10 s timeout.
 *
 * <p>When RocketMQ demotes a live master, that master acknowledges the sends that still wait for
 * replication, and those messages are lost. An election therefore needs all of this evidence:
 *
 * <ul>
 *   <li>The master's node is unreachable. A frozen or overloaded JVM still accepts connections.
 *   <li>The master has not responded through any name server.
 *   <li>At least two replicas respond, including every in-sync one, and none receives data.
 *   <li>The silence is so long that an isolated master has fenced itself (see {@link Lease}), and
 *       its waiting sends have timed out.
 *   <li>The controller still reports the same master and epoch.
 * </ul>
 *
 * <p>All evidence is polled continuously, and counts only while it is fresh.
 */
final class Failover {
    static final int POLL_MS = 200;

    /** The silence after which a replica starts to collect evidence. */
    static final int SUSPECT_AFTER_MS = 1500;

    static final int MAX_EVIDENCE_AGE_MS = 600;

    /** Replicas reconnect after 5 s of silence, so their address must be cleared before then. */
    private static final int DETACH_AFTER_MS = 4000;

    private static final int RETRY_MS = 1000;
    private static final int STAND_DOWN_MS = 10_000;

    private final StateMachine machine;
    private final Member master;
    private final Poll probe;
    private final List<Suspicion> suspicions = new ArrayList<>();
    private final Map<String, Poll> polls = new HashMap<>();
    private final Map<String, Silence> replicas = new HashMap<>();
    private long probeFailedAt = StateMachine.NEVER;
    private long electedAt = StateMachine.NEVER;
    private boolean isDetached;

    /** Once the attempt is abandoned: when the master counts as last reachable. */
    long reachableAt = StateMachine.NEVER;

    Failover(StateMachine machine, Member master, Silence own) {
        this.machine = machine;
        this.master = master;
        probe = new Poll(machine);
        replicas.put(machine.group.self.advertised, own);
    }

    /** Returns true once replicas may have lost the master's address. */
    boolean isDetached() {
        return isDetached;
    }

    /** Returns false when the master turns out to be alive. */
    boolean step(long silentSince) {
        if (!probeMaster() || !askThroughNameServers()) {
            return false;
        }
        pollReplicas();
        List<String> silent = new ArrayList<>();
        long heardAt = silentSince;
        for (Member member : machine.group.members) {
            Silence replica = replicas.get(member.advertised);
            if (replica != null && replica.status != null) {
                heardAt = Math.max(heardAt, replica.heardAt);
                if (isFresh(replica.status.requestedAt) && !replica.status.isReceiving) {
                    silent.add(member.advertised);
                }
            }
        }
        if (silent.size() < 2 || !isFresh(probeFailedAt) || !isUnanswered()) {
            return true;
        }
        long silence = machine.since(heardAt);
        if (!isDetached && silence >= DETACH_AFTER_MS) {
            detach(silent, silence);
        }
        Group group = machine.group;
        if (isDetached
                && silence
                        >= group.haHeartbeatMillis + Lease.EXPIRY_MS + group.slaveTimeoutMillis) {
            elect(silent, silence);
        }
        return true;
    }

    private boolean isFresh(long time) {
        return machine.since(time) <= MAX_EVIDENCE_AGE_MS;
    }

    private boolean probeMaster() {
        Call call = probe.take();
        if (call != null && call.response.isAnswered()) {
            reachableAt = machine.now;
            return false;
        }
        // A refused connection is no evidence: that broker is restarting, and may resume as master.
        if (call != null && call.response.outcome == Response.Outcome.UNREACHABLE) {
            // A result that was delivered late is as old as its deadline.
            probeFailedAt = Math.min(call.receivedAt, call.sentAt + StateMachine.PROBE_TIMEOUT_MS);
        }
        probe.send(master.address, POLL_MS, StateMachine.PROBE_TIMEOUT_MS, Requests::probe);
        return true;
    }

    private boolean askThroughNameServers() {
        if (suspicions.isEmpty() && probeFailedAt != StateMachine.NEVER) {
            long token = machine.newToken();
            for (String nameServer : machine.group.nameServers) {
                suspicions.add(new Suspicion(machine, nameServer, master, token));
            }
        }
        for (Suspicion suspicion : suspicions) {
            suspicion.step();
            if (suspicion.isRefuted) {
                machine.log(
                        "no failover: master %s is unreachable, but responded through a name"
                                + " server",
                        master.pod);
                reachableAt = machine.now + STAND_DOWN_MS;
                return false;
            }
        }
        return true;
    }

    private boolean isUnanswered() {
        return suspicions.stream().anyMatch(suspicion -> isFresh(suspicion.unansweredAt));
    }

    private void pollReplicas() {
        for (Member member : machine.group.members) {
            String name = member.advertised;
            if (!name.equals(master.advertised) && !machine.group.isSelf(name)) {
                Poll poll = polls.computeIfAbsent(name, key -> new Poll(machine));
                HaStatus status = HaStatus.of(poll.take());
                if (status != null) {
                    replicas.computeIfAbsent(name, key -> new Silence()).observe(status);
                }
                poll.send(member.address, POLL_MS, Requests::haStatus);
            }
        }
    }

    /**
     * A replica that connects to a failed node blocks for 5 s, even after an election. So the
     * replicas and name servers forget that address first. A live master registers again.
     */
    private void detach(List<String> silent, long silence) {
        isDetached = true;
        Group group = machine.group;
        machine.log(
                "master %s is unreachable, and has sent nothing to %s for %.1f s: detaching them",
                master.pod, group.podsOf(silent), silence / 1000.0);
        // A broker that did not respond may be a former master. Without this route, the name
        // servers would accept it, and replicas would truncate their logs to follow it.
        if (silent.size() == group.members.size() - 1) {
            for (String nameServer : group.nameServers) {
                machine.send(
                        nameServer,
                        Requests.unregisterMaster(group, master),
                        StateMachine.PROBE_TIMEOUT_MS);
            }
        }
        for (String replica : silent) {
            String address = group.addressOf(group.find(replica));
            machine.send(address, Requests.replicateFrom("", ""), StateMachine.PROBE_TIMEOUT_MS);
        }
    }

    /** Only the best replica's coordinator requests the election, so two cannot compete. */
    private void elect(List<String> silent, long silence) {
        GroupState state = machine.controllers.after(machine.now - MAX_EVIDENCE_AGE_MS);
        if (state == null || machine.since(electedAt) < RETRY_MS) {
            return;
        }
        String best = null;
        long bestOffset = -1;
        for (Map.Entry<String, Long> broker : state.inSync.entrySet()) {
            String name = broker.getKey();
            if (name.equals(master.advertised)) {
                continue;
            }
            if (!silent.contains(name)) {
                return;
            }
            long offset = replicas.get(name).status.maxOffset;
            if (best == null
                    || offset > bestOffset
                    || offset == bestOffset && broker.getValue() < state.inSync.get(best)) {
                best = name;
                bestOffset = offset;
            }
        }
        if (machine.group.isSelf(best)) {
            electedAt = machine.now;
            machine.log(
                    "failover: electing %s (in sync, offset %d) after %.1f s of silence in epoch"
                            + " %d",
                    machine.group.self.pod, bestOffset, silence / 1000.0, state.masterEpoch);
            machine.send(
                    machine.controllers.leader,
                    Requests.elect(machine.group, state.inSync.get(best)));
        }
    }
}
