package dev.rmq.agent.ha;

import dev.rmq.agent.json.Json;

import java.util.Map;
import java.util.StringJoiner;

/**
 * Responds, through one name server, to replicas that suspect this master: see {@link Suspicion}.
 */
final class Witness {
    private static final int INTERVAL_MS = 1000;

    private final StateMachine machine;
    private final String nameServer;
    private final Poll poll;
    private final Poll switchoverRequest;
    private String refuted;
    private Call write;

    Witness(StateMachine machine, String nameServer) {
        this.machine = machine;
        this.nameServer = nameServer;
        poll = new Poll(machine);
        switchoverRequest = new Poll(machine);
    }

    void step() {
        String self = machine.group.self.advertised;
        Call call = poll.take();
        poll.send(nameServer, INTERVAL_MS, () -> Requests.list(Requests.SUSPICIONS + self));
        if (call == null || !call.response.isAnswered()) {
            return;
        }
        StringJoiner joined = new StringJoiner(",");
        for (Map.Entry<String, Json> entry :
                call.response.json().get("table").members().entrySet()) {
            joined.add(entry.getKey() + ":" + entry.getValue().text(""));
        }
        String suspicions = joined.toString();
        boolean isNew = !suspicions.equals(refuted);
        if (!suspicions.isEmpty() && (isNew || !write.isSuccess())) {
            // Entries from before the first reading belong to an earlier incident.
            if (isNew && refuted != null) {
                machine.log(
                        "replicas cannot reach %s: responding through %s",
                        machine.group.self.pod, nameServer);
            }
            write = machine.send(nameServer, Requests.put(Requests.LIVENESS, self, suspicions));
        }
        refuted = suspicions;
    }

    /** Asks for a switchover with a new value each time: see {@link SwitchoverRequests}. */
    void requestSwitchover(long token) {
        Group group = machine.group;
        switchoverRequest.take();
        switchoverRequest.send(
                nameServer,
                0,
                () ->
                        Requests.put(
                                SwitchoverRequests.namespace(group), group.self.advertised, token));
    }
}
