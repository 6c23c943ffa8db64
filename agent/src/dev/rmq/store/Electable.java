package dev.rmq.store;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * The brokers that the controllers could elect, as far as the master can know, by broker ID.
 *
 * <p>These are the last SyncStateSet that the controllers confirmed, and every broker that was
 * proposed since. A message is safe once all of them have it. The rule uses no clock, so it holds
 * after a pause of any length.
 */
public final class Electable {
    private Set<Long> confirmed = new HashSet<>();
    private Set<Long> brokers = new HashSet<>();

    /** Records a SyncStateSet with a new epoch. The controllers reject all earlier proposals. */
    public synchronized void confirm(Set<Long> syncStateSet) {
        confirmed = new HashSet<>(syncStateSet);
        brokers = new HashSet<>(syncStateSet);
    }

    /** Records a proposal. It may take effect even if its request fails. */
    public synchronized void propose(Set<Long> syncStateSet) {
        brokers.addAll(syncStateSet);
    }

    /** Returns the brokers for which a send must wait. */
    public synchronized Set<Long> brokers() {
        return new HashSet<>(brokers);
    }

    /** Returns true if a message that only {@code holders} have may be acknowledged. */
    public synchronized boolean isSafe(Set<Long> holders, int minInSyncReplicas) {
        return holders.containsAll(confirmed) && holders.size() >= minInSyncReplicas;
    }

    /**
     * Updates a proposal just before it is sent, so that it names only connected, electable
     * brokers.
     *
     * @param connected the master, and the replicas that are connected to it
     */
    public synchronized Set<Long> update(Set<Long> proposal, Set<Long> connected, long master) {
        Set<Long> updated = new HashSet<>(proposal);
        updated.retainAll(brokers);
        updated.retainAll(connected);
        if (updated.equals(confirmed) && !connected.containsAll(brokers) && updated.size() > 1) {
            // A proposed replica has gone, and blocks all sends until the epoch changes. Only a
            // different set changes the epoch. The replica that is removed here rejoins at once.
            updated.remove(master);
            updated.remove(Collections.max(updated));
        }
        updated.add(master);
        return updated;
    }

    /** Returns true if the controllers already have this set, and would reject it. */
    public synchronized boolean isConfirmed(Set<Long> proposal) {
        return confirmed.equals(proposal);
    }
}
