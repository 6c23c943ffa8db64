package dev.rmq.agent.simulation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records messages and elections, and finds out which decision lost an acknowledged message. */
final class Ledger {
    final List<Election> elections = new ArrayList<>();

    private final Scheduler scheduler;
    private final BitSet acknowledged = new BitSet();
    private final Map<Integer, Integer> epochs = new HashMap<>();
    private final Map<Integer, String> blamed = new HashMap<>();
    private int lastMessage;

    Ledger(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    int newMessage() {
        return ++lastMessage;
    }

    void onStored(int message, Broker broker) {
        epochs.put(message, broker.replicas.masterEpoch);
    }

    void onAcknowledged(int message) {
        acknowledged.set(message);
    }

    void onElection(SyncState state, boolean isFromAgent) {
        elections.add(new Election(state, isFromAgent, scheduler.now));
    }

    void onPromotion(Broker broker, int epoch) {
        for (Election election : elections) {
            if (election.log == null
                    && election.state.master == broker
                    && election.state.masterEpoch <= epoch) {
                election.log = new ArrayList<>(broker.log);
            }
        }
    }

    /** Notes an agent's action that is the cause if this message turns out to be lost. */
    void blame(int message, String cause) {
        blamed.put(message, cause);
    }

    /** Returns the acknowledged messages that are missing from the final master's log. */
    BitSet lost(Broker master) {
        BitSet lost = (BitSet) acknowledged.clone();
        master.log.forEach(lost::clear);
        return lost;
    }

    /** Returns the agent's action that lost a message, or null if RocketMQ's own decisions did. */
    String cause(int message) {
        for (Election election : elections) {
            if (election.state.masterEpoch > epochs.get(message)
                    && election.log != null
                    && !election.log.contains(message)) {
                return election.isFromAgent
                        ? "an agent elected "
                                + election.state.master
                                + " for epoch "
                                + election.state.masterEpoch
                        : blamed.get(message);
            }
        }
        return blamed.get(message);
    }

    static final class Election {
        final SyncState state;
        final boolean isFromAgent;
        final long time;

        /** The winner's log when it became the master, or null before then. */
        private List<Integer> log;

        Election(SyncState state, boolean isFromAgent, long time) {
            this.state = state;
            this.isFromAgent = isFromAgent;
            this.time = time;
        }
    }
}
