package dev.rmq.agent.ha;

import java.util.HashMap;
import java.util.Map;

/** Follows the leading controller, and keeps its latest view of the group. */
final class ControllerWatch {
    private static final int SEARCH_INTERVAL_MS = 500;

    /** The address of the leading controller, or null while none responds. */
    String leader;

    /** When a leader was last found or lost. */
    long changedAt = StateMachine.NEVER;

    /** When a new connection to any controller last failed. */
    long connectFailedAt = StateMachine.NEVER;

    /** The latest view, of any age, or null. */
    GroupState state;

    private final StateMachine machine;
    private final Map<String, Poll> polls = new HashMap<>();

    ControllerWatch(StateMachine machine) {
        this.machine = machine;
    }

    void step(int intervalMillis) {
        if (changedAt == StateMachine.NEVER) {
            changedAt = machine.now;
        }
        for (String address : machine.group.controllers) {
            Poll poll = polls.computeIfAbsent(address, key -> new Poll(machine));
            Call call = poll.take();
            if (call != null) {
                observe(address, call);
            }
            if (leader == null || leader.equals(address)) {
                int interval =
                        leader == null
                                ? Math.min(intervalMillis, SEARCH_INTERVAL_MS)
                                : intervalMillis;
                poll.send(address, interval, () -> Requests.syncState(machine.group));
            }
        }
    }

    private void observe(String address, Call call) {
        GroupState reported = GroupState.of(call, machine.group.name);
        if (call.response.isConnectFailure()) {
            connectFailedAt = machine.now;
        }
        if (reported == null && address.equals(leader)) {
            leader = null;
            changedAt = machine.now;
        } else if (reported != null
                && (state == null || reported.requestedAt >= state.requestedAt)) {
            changedAt = leader == null ? machine.now : changedAt;
            leader = address;
            state = reported;
        }
    }

    /** Makes the next request due immediately. */
    void refresh() {
        polls.values().forEach(Poll::hurry);
    }

    /** Returns the view if the current leader reported it at or after this time, or else null. */
    GroupState after(long time) {
        return leader != null && state.requestedAt >= time ? state : null;
    }

    /** Returns how long no leader has responded, or 0 if one does. */
    long downtime() {
        return leader == null ? machine.since(changedAt) : 0;
    }
}
