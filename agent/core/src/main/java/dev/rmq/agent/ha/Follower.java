package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Request;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Tells one broker about the current master.
 *
 * <p>A replica gets the master's address from the name servers. If it asks before the new master
 * has registered, it asks again only after 10 s, and sends fail until it replicates.
 */
final class Follower {
    /** A connection to this address fails immediately. */
    private static final String UNUSABLE_ADDRESS = "127.0.0.1:0";

    private final StateMachine machine;
    private final Member broker;
    private final Queue<Request> requests = new ArrayDeque<>();
    private Call call;
    private long startedAt = StateMachine.NEVER;

    Follower(StateMachine machine, Member broker) {
        this.machine = machine;
        this.broker = broker;
    }

    /** Starts a round of requests, unless one is running or started within the interval. */
    void start(GroupState state, int intervalMillis) {
        Member master = machine.group.find(state.master);
        if (master == null || !advance() || machine.since(startedAt) < intervalMillis) {
            return;
        }
        startedAt = machine.now;
        // A broker without an ID records the epoch, then fails, and never takes its role.
        boolean hasId =
                state.inSync.containsKey(broker.advertised)
                        || state.outOfSync.containsKey(broker.advertised);
        if (machine.group.hasAcl && hasId) {
            requests.add(Requests.roleChanged(state));
        }
        // A role change waits for the replication thread, and only a changed address wakes that
        // thread from its 5 s back-off. The elected broker must not get its own address: a master
        // that replicates from itself accepts no replica.
        boolean isElected = master.advertised.equals(broker.advertised);
        String address = isElected ? "" : master.haAddress;
        requests.add(Requests.replicateFrom(state.master, isElected ? UNUSABLE_ADDRESS : ""));
        requests.add(Requests.replicateFrom(state.master, address));
        advance();
    }

    /** Sends the next request of the round. Returns true when the round is over. */
    boolean advance() {
        if (call != null && !call.isDone()) {
            return false;
        }
        Request next = requests.poll();
        call = next == null ? null : machine.send(machine.group.addressOf(broker), next);
        return call == null;
    }
}
