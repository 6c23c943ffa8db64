package dev.rmq.agent.ha;

/**
 * Fences this Pod's broker when its lease is lost, and lifts any fence once that is safe.
 *
 * <p>The broker's config is the source of truth, so a fence is also lifted if its author has died.
 */
final class Fence {
    private static final int IDLE_INTERVAL_MS = 10_000;
    private static final int FENCED_INTERVAL_MS = 250;

    /** After a shorter outage, no replica can have requested an election yet. */
    private static final int SHORT_OUTAGE_MS = 3000;

    /** An election that was decided before contact returned has happened after this time. */
    private static final int SETTLE_MS = 3000;

    /** Another Pod's switchover has ended after this time. */
    private static final int EXPIRY_MS = Switchover.ELECTION_WINDOW_MS + 5000;

    /** When this broker last asked its replicas for a switchover. */
    long switchoverRequestedAt = StateMachine.NEVER;

    private final StateMachine machine;
    private final Poll poll;
    private Call write;

    /** The current fence, or 0, and when it was first seen. */
    private int value;

    private long seenAt;
    private int ownValue;
    private int unfencedValue;
    private long roleChangedAt = StateMachine.NEVER + 1;
    private long readAt = StateMachine.NEVER;
    private boolean wasMaster;

    Fence(StateMachine machine) {
        this.machine = machine;
        poll = new Poll(machine);
        unfencedValue = machine.group.minInSyncReplicas;
    }

    /** {@code lease} is null if the broker needs none. */
    void step(HaStatus status, Lease lease, boolean mayLift) {
        Group group = machine.group;
        if (status.isMaster != wasMaster) {
            wasMaster = status.isMaster;
            roleChangedAt = machine.now;
            poll.hurry();
        }
        if (write != null && !write.isDone()) {
            return;
        }
        if (lease != null && lease.isLost && value == 0) {
            machine.log(
                    "fencing %s: no in-sync replica has been reachable for %.1f s",
                    group.self.pod, machine.since(lease.contactAt) / 1000.0);
            ownValue = BrokerConfig.newFence(machine);
            value = ownValue;
            seenAt = machine.now;
            write = machine.send(group.local, BrokerConfig.fence(value));
            return;
        }
        Call call = poll.take();
        poll.send(
                group.local,
                value == 0 && readAt >= roleChangedAt ? IDLE_INTERVAL_MS : FENCED_INTERVAL_MS,
                Requests::config);
        BrokerConfig config = BrokerConfig.of(call);
        if (config == null
                || call.sentAt < roleChangedAt
                || write != null && call.sentAt < write.receivedAt) {
            return;
        }
        readAt = call.sentAt;
        String reason = null;
        if (!config.isFenced(group)) {
            value = 0;
            unfencedValue = config.minInSyncReplicas;
        } else {
            seenAt = config.minInSyncReplicas == value ? seenAt : machine.now;
            value = config.minInSyncReplicas;
            reason = mayLift ? reasonToLift(status, lease) : null;
        }
        if (reason != null) {
            machine.log("unfencing %s: %s", group.self.pod, reason);
            // The next reading shows whether this succeeded.
            readAt = StateMachine.NEVER;
            value = 0;
            write = machine.send(group.local, config.update(unfencedValue, group.self.host, ""));
        }
    }

    /** Returns null while an election could still demote this broker. */
    private String reasonToLift(HaStatus status, Lease lease) {
        if (!status.isMaster) {
            // The status must be newer than the fence: this broker may have been elected since.
            return status.requestedAt >= seenAt ? "it is a replica" : null;
        }
        if (lease != null && lease.isLost) {
            return null;
        }
        GroupState state = machine.controllers.after(seenAt);
        boolean isConfirmed = state != null && machine.group.isSelf(state.master);
        // A replica that is running a switchover could rejoin the SyncStateSet and be elected.
        if (isConfirmed
                && machine.since(switchoverRequestedAt) > 2 * EXPIRY_MS
                && state.inSync.size() == 1
                && machine.since(state.requestedAt) <= SETTLE_MS / 2) {
            return "it is the master, and no replica could replace it";
        }
        boolean isOwn = value == ownValue;
        long contactAt = lease == null ? seenAt : Math.max(seenAt, lease.regainedAt);
        // This fence may have replaced that of a switchover, whose election is still in flight.
        if (isOwn
                && machine.since(switchoverRequestedAt) > EXPIRY_MS
                && lease != null
                && lease.outageMillis < SHORT_OUTAGE_MS
                && lease.regainedAt - seenAt < SHORT_OUTAGE_MS) {
            return "a replica is reachable again";
        }
        long safeAt = Math.max(contactAt + SETTLE_MS, isOwn ? seenAt : seenAt + EXPIRY_MS);
        // A controller that was paused may answer before it handles a queued election.
        long drainedAt = machine.controllers.changedAt + StateMachine.REQUEST_TIMEOUT_MS;
        if (isConfirmed && state.requestedAt >= Math.max(safeAt, drainedAt)) {
            return "the controllers confirm that it is the master";
        }
        // Without controllers, a master continues for as long as its replicas follow it.
        boolean isFollowed = machine.controllers.leader == null && status.isFullyReplicated();
        return isFollowed && status.requestedAt >= safeAt ? "all in-sync replicas follow it" : null;
    }
}
