package dev.rmq.agent.ha;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The brokers that the controllers could elect, as far as the master can know, by broker ID.
 *
 * <p>These are the last SyncStateSet that the controllers confirmed, and every broker that was
 * proposed since. A message is safe once all of them have it. The rule uses no clock, so it holds
 * after a pause of any length.
 *
 * <p>A replica joins in two steps. First, new messages start to wait for it. It is proposed only
 * when it also has the earlier messages, which may have been acknowledged without it.
 */
public final class Electable {
    private Set<Long> confirmed = new HashSet<>();
    private int epoch;

    /** The confirmed and the proposed brokers. A proposal can take effect if its request fails. */
    private Set<Long> electable = new HashSet<>();

    /** For each joining or proposed replica, the offset after which messages wait for it. */
    private final Map<Long, Long> joinedAt = new HashMap<>();

    /** Records a SyncStateSet with a new epoch. The controllers reject all earlier proposals. */
    public synchronized void confirm(Set<Long> syncStateSet, int syncStateSetEpoch) {
        confirmed = new HashSet<>(syncStateSet);
        epoch = syncStateSetEpoch;
        electable = new HashSet<>(syncStateSet);
        joinedAt.clear();
    }

    /** Makes new messages wait for these brokers. The end of the log is read under the lock. */
    public synchronized void join(Set<Long> brokers, LongSupplier endOfLog) {
        for (Long broker : brokers) {
            if (!confirmed.contains(broker)) {
                joinedAt.putIfAbsent(broker, endOfLog.getAsLong());
            }
        }
    }

    /** Records a replica's offset. Returns true if the controllers should be asked to add it. */
    public synchronized boolean advance(Long replica, long offset) {
        Long required = joinedAt.get(replica);
        if (required == null || offset < required) {
            return false;
        }
        electable.add(replica);
        return true;
    }

    /** Returns the brokers for which a new message must wait. */
    public synchronized Set<Long> brokers() {
        Set<Long> brokers = new HashSet<>(confirmed);
        brokers.addAll(joinedAt.keySet());
        return brokers;
    }

    /** Returns true if this replica is joining or proposed. */
    public synchronized boolean isUnconfirmed(Long replica) {
        return joinedAt.containsKey(replica);
    }

    /** Returns true if the log is safe up to {@code offset}, which only {@code holders} have. */
    public synchronized boolean isSafe(long offset, Set<Long> holders, int minInSyncReplicas) {
        for (Map.Entry<Long, Long> replica : joinedAt.entrySet()) {
            if (offset > replica.getValue() && !holders.contains(replica.getKey())) {
                return false;
            }
        }
        return holders.containsAll(confirmed) && holders.size() >= minInSyncReplicas;
    }

    /**
     * Returns the proposal that adds the replicas that are ready, and removes disconnected ones.
     *
     * @param connected the master, and the replicas that are connected to it
     */
    public synchronized Set<Long> expand(Set<Long> connected, long master) {
        return proposal(new HashSet<>(electable), connected, master);
    }

    /**
     * Returns the proposal that removes lagging and disconnected replicas. It adds no connected
     * replica: the controllers reject the whole proposal if they cannot reach one member.
     */
    public synchronized Set<Long> shrink(Set<Long> caughtUp, Set<Long> connected, long master) {
        abandonJoinsExcept(caughtUp);
        Set<Long> remaining = new HashSet<>(confirmed);
        remaining.retainAll(caughtUp);
        return proposal(remaining, connected, master);
    }

    private Set<Long> proposal(Set<Long> members, Set<Long> connected, long master) {
        abandonJoinsExcept(connected);
        members.retainAll(connected);
        Set<Long> gone = new HashSet<>(electable);
        gone.removeAll(connected);
        // A proposed replica that has gone blocks all sends until the epoch changes, and only a
        // different set changes the epoch.
        if (members.equals(confirmed) && !gone.isEmpty()) {
            members.remove(master);
            if (members.isEmpty()) {
                // If the controllers add it, the next proposal removes it. Otherwise: onNotAlive.
                members.add(Collections.max(gone));
            } else {
                // This replica rejoins at once.
                members.remove(Collections.max(members));
            }
        }
        members.add(master);
        return members;
    }

    private void abandonJoinsExcept(Set<Long> kept) {
        joinedAt.keySet().removeIf(id -> !kept.contains(id) && !electable.contains(id));
    }

    /** Returns true if the controllers already have this set, and would reject it. */
    public synchronized boolean isConfirmed(Set<Long> proposal) {
        return confirmed.equals(proposal);
    }

    /** Returns false if a request could add a broker for which messages no longer wait. */
    public synchronized boolean maySend(Set<Long> proposal, int syncStateSetEpoch) {
        return syncStateSetEpoch == epoch && electable.containsAll(proposal);
    }

    /**
     * Records that the controllers rejected a proposal because one of its brokers is not alive.
     *
     * <p>A master that is alone in its SyncStateSet then has no proposal that changes the epoch. If
     * it may acknowledge alone, it stops waiting for the disconnected replica.
     */
    public synchronized void onNotAlive(
            Set<Long> proposal, int syncStateSetEpoch, Set<Long> connected, int minInSyncReplicas) {
        if (syncStateSetEpoch != epoch
                || minInSyncReplicas > 1
                || confirmed.size() > 1
                || proposal.size() != 2) {
            return;
        }
        for (Long broker : proposal) {
            if (!connected.contains(broker) && joinedAt.remove(broker) != null) {
                electable.remove(broker);
            }
        }
    }
}
