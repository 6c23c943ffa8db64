package dev.rmq.agent.ha;

/** Tracks how long one replica has received nothing from its master. */
final class Silence {
    /** The throughput counter covers one second, and is up to one second old. */
    private static final int COUNTER_WINDOW_MS = 2000;

    /** The replica's latest status, or null. */
    HaStatus status;

    /** When the replica last received data. */
    long heardAt = StateMachine.NEVER;

    /**
     * The broker's timestamp only refines the estimate within the counter's window. It comes from a
     * wall clock, and RocketMQ also resets it at each connection attempt.
     */
    void observe(HaStatus latest) {
        boolean isContinuous =
                status != null && latest.receivedAt - status.receivedAt <= COUNTER_WINDOW_MS;
        if (latest.isMaster) {
            heardAt = latest.receivedAt;
        } else if (latest.isReceiving || !isContinuous) {
            long age = Math.max(0, Math.min(COUNTER_WINDOW_MS, latest.lastReadAge));
            heardAt = Math.max(heardAt, latest.receivedAt - age);
        }
        status = latest;
    }
}
