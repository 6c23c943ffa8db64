package dev.rmq.agent.simulation;

import dev.rmq.agent.remoting.Request;

import java.util.Map;
import java.util.TreeMap;

/** Checks each decision of an agent or a replication guard against the cluster's true state. */
final class Invariants {
    /** A master needs this long to read a suspicion and to respond, with a margin. */
    private static final int WITNESS_MS = 4000;

    /** Evidence of a failure must be newer than this. */
    private static final int EVIDENCE_MS = 1500;

    private static final int SWITCHOVER_MS = 25_000;

    final Map<Rule, String> violations = new TreeMap<>();

    private final Cluster cluster;

    /** The end of the longest log that a guard has released, its last message, and how. */
    private int releasedOffset;

    private int releasedMessage;
    private String release;

    Invariants(Cluster cluster) {
        this.cluster = cluster;
    }

    void violate(Rule rule, String detail) {
        cluster.scheduler.trace("VIOLATION", rule + ": " + detail);
        violations.putIfAbsent(rule, detail);
    }

    /** Records that a master treats its log as safe up to {@code offset}. */
    void onRelease(Broker master, int offset, String verb) {
        if (offset > releasedOffset) {
            releasedOffset = offset;
            releasedMessage = master.log.get(offset - 1);
            release = verb;
            checkElectable();
        }
    }

    void checkElectable() {
        for (Broker broker : cluster.brokers) {
            if (releasedOffset > 0
                    && cluster.raft.state.contains(broker)
                    && (broker.log.size() < releasedOffset
                            || broker.log.get(releasedOffset - 1) != releasedMessage)) {
                violate(Rule.ELECTABLE_HAVE_ALL, broker + " lacks a message that was " + release);
            }
        }
    }

    void onRequest(Agent agent, Jvm server, Request request) {
        if (request.code == Wire.UPDATE_BROKER_CONFIG
                || request.code == Wire.ELECT_MASTER
                || request.code == Wire.UNREGISTER_BROKER) {
            onIntervention(agent, "request " + request.code + " to " + server);
        }
        if (request.code == Wire.UPDATE_BROKER_CONFIG && server == cluster.master()) {
            agent.fencedMasterAt = cluster.scheduler.now;
        }
        if (request.code == Wire.ELECT_MASTER
                && cluster.scheduler.now - agent.fencedMasterAt > SWITCHOVER_MS) {
            onEarlyElection(agent.jvm, cluster.master());
        }
    }

    void onIntervention(Agent agent, String action) {
        // Without a leading controller, RocketMQ itself may replace a healthy master.
        if (Fault.HARMLESS.containsAll(cluster.schedule.faults)
                && cluster.ledger.elections.isEmpty()) {
            violate(
                    Rule.HEALTHY_MASTER_STAYS,
                    "the agent in " + agent.jvm + " intervened: " + action);
        }
    }

    private void onEarlyElection(Jvm elector, Broker master) {
        Network network = cluster.network;
        if (!master.wasRunning(WITNESS_MS)
                || !master.isListening()
                || !master.replicas.isMaster()
                || cluster.scheduler.now - master.replicas.roleChangedAt < WITNESS_MS) {
            return;
        }
        if (network.wasHealthy(elector.node, master.node, EVIDENCE_MS)) {
            violate(
                    Rule.EVIDENCE_IS_FRESH,
                    elector + " requested an election, but reaches " + master);
        }
        for (NameServer shared : cluster.nameServers) {
            if (shared.wasRunning(WITNESS_MS)
                    && network.wasHealthy(shared.node, master.node, WITNESS_MS)
                    && network.wasHealthy(shared.node, elector.node, WITNESS_MS)) {
                violate(
                        Rule.WITNESS_IS_HEARD,
                        elector
                                + " requested an election, but shares "
                                + shared
                                + " with "
                                + master);
            }
        }
    }
}
