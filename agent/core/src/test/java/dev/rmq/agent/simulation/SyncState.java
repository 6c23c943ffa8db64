package dev.rmq.agent.simulation;

/** The controllers' record of the group. A set of brokers is a mask of {@link Broker#bit}. */
final class SyncState {
    /** Null if the last election found no candidate. */
    final Broker master;

    final int masterEpoch;
    final int members;
    final int membersEpoch;

    SyncState(Broker master, int masterEpoch, int members, int membersEpoch) {
        this.master = master;
        this.masterEpoch = masterEpoch;
        this.members = members;
        this.membersEpoch = membersEpoch;
    }

    boolean contains(Broker broker) {
        return (members & broker.bit) != 0;
    }
}
