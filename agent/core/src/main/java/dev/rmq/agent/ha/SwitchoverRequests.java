package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Response;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Reads a master's requests for a switchover from the name servers.
 *
 * <p>Controllers replace a master that cannot reach them for 10 s, without fencing it. Such a
 * master therefore rewrites an entry each second. The entry must change twice on one name server,
 * because a single change can be a delayed write.
 */
final class SwitchoverRequests {
    static final int INTERVAL_MS = 1000;

    /** Two readings or changes that are further apart are unrelated. */
    private static final int MAX_GAP_MS = 2500;

    /** After a controller election, the master needs this long to withdraw its request. */
    private static final int CONTROLLER_UPTIME_MS = 2500;

    private final StateMachine machine;
    private final Member master;
    private final Map<String, Poll> polls = new HashMap<>();
    private final Map<String, Call> readings = new HashMap<>();
    private final Set<String> changedServers = new HashSet<>();
    private long firstChangeAt;
    private long lastChangeAt = StateMachine.NEVER;

    SwitchoverRequests(StateMachine machine, Member master) {
        this.machine = machine;
        this.master = master;
    }

    /** Returns true if the master keeps asking, although the controllers respond to this Pod. */
    boolean step() {
        boolean isRequested = false;
        for (String nameServer : machine.group.nameServers) {
            Poll poll = polls.computeIfAbsent(nameServer, key -> new Poll(machine));
            Call call = poll.take();
            if (call != null
                    && (call.isSuccess() || call.response.code == Response.QUERY_NOT_FOUND)) {
                isRequested |= observe(nameServer, call);
            }
            poll.send(
                    nameServer,
                    INTERVAL_MS,
                    () -> Requests.get(namespace(machine.group), master.advertised));
        }
        return isRequested;
    }

    private boolean observe(String nameServer, Call latest) {
        Call previous = readings.put(nameServer, latest);
        String value = value(latest);
        if (previous == null
                || machine.since(previous.sentAt) > MAX_GAP_MS
                || value.isEmpty()
                || value.equals(value(previous))) {
            return false;
        }
        if (machine.since(lastChangeAt) > MAX_GAP_MS) {
            firstChangeAt = machine.now;
            changedServers.clear();
        }
        lastChangeAt = machine.now;
        boolean isRepeated = !changedServers.add(nameServer);
        return isRepeated
                && machine.controllers.after(firstChangeAt) != null
                && machine.since(machine.controllers.changedAt) >= CONTROLLER_UPTIME_MS;
    }

    /** Returns true while the master seems to be asking. */
    boolean isPending() {
        return machine.since(lastChangeAt) <= MAX_GAP_MS;
    }

    void delete() {
        for (String nameServer : machine.group.nameServers) {
            machine.send(nameServer, Requests.delete(namespace(machine.group), master.advertised));
        }
    }

    static String namespace(Group group) {
        return Requests.SWITCHOVER + group.name;
    }

    private static String value(Call call) {
        return call.response.fields.get("value").text("");
    }
}
