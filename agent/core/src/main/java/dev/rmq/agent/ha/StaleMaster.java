package dev.rmq.agent.ha;

/**
 * Watches one out-of-sync broker, and demotes it if it still acts as the master.
 *
 * <p>A replaced master may miss the notification. It then keeps accepting sends, and replicas may
 * connect to it again.
 */
final class StaleMaster {
    private static final int INTERVAL_MS = 1000;

    private final StateMachine machine;
    private final Member broker;
    private final Poll poll;
    private HaStatus claim;

    StaleMaster(StateMachine machine, Member broker) {
        this.machine = machine;
        this.broker = broker;
        poll = new Poll(machine);
    }

    /** {@code state} must list this broker as out of sync. */
    void step(GroupState state) {
        HaStatus status = HaStatus.of(poll.take());
        poll.send(broker.address, INTERVAL_MS, Requests::haStatus);
        if (status != null && status.isMaster) {
            claim = status;
            machine.controllers.refresh();
        } else if (status != null) {
            claim = null;
        }
        // A view from before the claim could miss this broker's election.
        if (claim == null || state.requestedAt < claim.receivedAt) {
            return;
        }
        boolean isCurrent = machine.since(claim.requestedAt) <= INTERVAL_MS;
        claim = null;
        if (isCurrent) {
            machine.log(
                    "stale master %s: demoting it, because %s is the master in epoch %d",
                    broker.pod, machine.group.podOf(state.master), state.masterEpoch);
            machine.send(broker.address, Requests.roleChanged(state));
        }
    }
}
