package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Response;

import java.util.Arrays;

/** Asks a silent master, through one name server, whether it is alive. {@link Witness} responds. */
final class Suspicion {
    /** The time that a live master needs to read a suspicion and respond. */
    private static final int RESPONSE_TIME_MS = 1500;

    /** True once the master has responded. */
    boolean isRefuted;

    /** When the name server last had no response, although one was due. */
    long unansweredAt = StateMachine.NEVER;

    private final StateMachine machine;
    private final String nameServer;
    private final Member master;
    private final long token;
    private final Poll poll;
    private boolean isWritten;
    private long writtenAt;

    Suspicion(StateMachine machine, String nameServer, Member master, long token) {
        this.machine = machine;
        this.nameServer = nameServer;
        this.master = master;
        this.token = token;
        poll = new Poll(machine);
    }

    void step() {
        String self = machine.group.self.advertised;
        Call call = poll.take();
        if (call != null && !isWritten) {
            isWritten = call.isSuccess();
            writtenAt = call.receivedAt;
        } else if (call != null
                && (call.isSuccess() || call.response.code == Response.QUERY_NOT_FOUND)) {
            String[] refuted = call.response.fields.get("value").text("").split(",");
            isRefuted |= Arrays.asList(refuted).contains(self + ":" + token);
            if (call.sentAt - writtenAt >= RESPONSE_TIME_MS) {
                unansweredAt = call.sentAt;
            }
        }
        poll.send(
                nameServer,
                Failover.POLL_MS,
                () ->
                        isWritten
                                ? Requests.get(Requests.LIVENESS, master.advertised)
                                : Requests.put(
                                        Requests.SUSPICIONS + master.advertised, self, token));
    }
}
