package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Response.Outcome;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Tells a stopping broker whether the rest of its group stops too, as in an uninstall. */
final class Successors {
    private static final int INTERVAL_MS = 500;

    private final StateMachine machine;
    private final Map<String, Poll> polls = new HashMap<>();
    private final Set<String> leaving = new HashSet<>();

    Successors(StateMachine machine) {
        this.machine = machine;
    }

    /** Returns true while every other broker is stopping or gone. */
    boolean areAllLeaving() {
        boolean areAllLeaving = true;
        for (Member peer : machine.group.peers()) {
            Poll poll = polls.computeIfAbsent(peer.pod, pod -> new Poll(machine));
            Call call = poll.take();
            if (call != null && call.response.outcome != Outcome.NO_RESPONSE) {
                leaving.remove(peer.pod);
                if (isLeaving(call.response)) {
                    leaving.add(peer.pod);
                }
            }
            poll.send(peer.address, INTERVAL_MS, Requests::config);
            areAllLeaving &= leaving.contains(peer.pod);
        }
        return areAllLeaving;
    }

    private static boolean isLeaving(Response config) {
        return !config.isAnswered() || "true".equals(config.property(Relay.STOPPING_KEY));
    }
}
