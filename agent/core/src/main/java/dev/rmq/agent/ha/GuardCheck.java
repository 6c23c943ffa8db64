package dev.rmq.agent.ha;

/**
 * Finds out whether a master has the replication guard.
 *
 * <p>Without the guard, an early election loses messages if the master's machine was only paused.
 */
final class GuardCheck {
    private static final int UNKNOWN_INTERVAL_MS = 500;
    private static final int KNOWN_INTERVAL_MS = 30_000;

    private final StateMachine machine;
    private final Poll poll;
    private boolean isKnown;
    private boolean isGuarded;

    GuardCheck(StateMachine machine) {
        this.machine = machine;
        poll = new Poll(machine);
    }

    /** Returns false until the master has reported that it has the guard. */
    boolean step(Member master) {
        Call call = poll.take();
        if (call != null && call.isSuccess()) {
            isGuarded = "true".equals(call.response.property("rmqReplicationGuard"));
            if (!isKnown && !isGuarded) {
                machine.log("no early failover: master %s has no replication guard", master.pod);
            }
            isKnown = true;
        }
        poll.send(
                master.address,
                isKnown ? KNOWN_INTERVAL_MS : UNKNOWN_INTERVAL_MS,
                Requests::config);
        return isGuarded;
    }
}
