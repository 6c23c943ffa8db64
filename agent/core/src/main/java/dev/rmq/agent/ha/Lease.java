package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.List;

/**
 * A master's contact with its in-sync replicas.
 *
 * <p>Replicas may elect a new master when all of them lose the old one. The old master notices the
 * same partition here, and fences itself before that election. This costs no availability, because
 * a master cannot acknowledge a send without its in-sync replicas.
 */
final class Lease {
    /** The lease is lost at most this long after the last contact. */
    static final int EXPIRY_MS = 1200;

    private static final int HEARTBEAT_MS = 400;
    private static final int PROBE_AFTER_MS =
            EXPIRY_MS - StateMachine.PROBE_TIMEOUT_MS - StateMachine.TICK_MS;

    boolean isLost;
    long contactAt;

    /** When the lease was last regained, and how long there had been no contact. */
    long regainedAt = StateMachine.NEVER;

    long outageMillis;

    private final StateMachine machine;
    private final Poll heartbeat;
    private final List<Call> probes = new ArrayList<>();
    private int peer;
    private long probedAt = StateMachine.NEVER;

    Lease(StateMachine machine) {
        this.machine = machine;
        heartbeat = new Poll(machine);
        contactAt = machine.now;
    }

    void step(List<Member> replicas) {
        Call call = heartbeat.take();
        if (call != null && call.response.isAnswered()) {
            renew(call.sentAt);
        } else if (call != null) {
            peer = (peer + 1) % replicas.size();
        }
        heartbeat.send(
                replicas.get(peer % replicas.size()).address, HEARTBEAT_MS, Requests::haStatus);

        // A missed heartbeat may only mean a busy replica. Its kernel still accepts connections.
        boolean isDone = true;
        boolean isSlow = false;
        for (Call probe : probes) {
            if (!probe.isDone()) {
                isDone = false;
            } else if (probe.response.isAnswered()) {
                renew(probe.sentAt);
            } else {
                isSlow |= probe.response.outcome == Response.Outcome.NO_RESPONSE;
            }
        }
        if (!probes.isEmpty() && isDone) {
            isLost |= !isSlow && contactAt < probedAt;
            probes.clear();
        }
        if (probes.isEmpty()
                && machine.since(contactAt) >= PROBE_AFTER_MS
                && machine.since(probedAt) >= HEARTBEAT_MS) {
            probedAt = machine.now;
            for (Member replica : replicas) {
                probes.add(
                        machine.send(
                                replica.address, Requests.probe(), StateMachine.PROBE_TIMEOUT_MS));
            }
        }
    }

    private void renew(long time) {
        if (time <= contactAt) {
            return;
        }
        if (isLost) {
            isLost = false;
            regainedAt = machine.now;
            outageMillis = machine.since(contactAt);
        }
        contactAt = time;
    }
}
