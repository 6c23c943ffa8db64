package dev.rmq.agent.simulation;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;

/** ReplicasInfoManager, DefaultElectPolicy and DefaultBrokerHeartbeatManager. */
final class Controller extends Jvm {
    static final int HEARTBEAT_TIMEOUT_MS = 10_000;

    /** The response to a proposal that is valid, except that it names an inactive broker. */
    static final SyncState NOT_ALIVE = new SyncState(null, 0, 0, 0);

    private static final int SCAN_NOT_ACTIVE_BROKER_MS = 1000;
    private static final int SCAN_INACTIVE_MASTER_MS = 30_000;

    private final Map<Broker, Long> heartbeats = new HashMap<>();
    private final Map<Broker, Integer> offsets = new HashMap<>();
    private final Raft raft;
    private long scannedAt;

    Controller(Cluster cluster, String name, int node) {
        super(cluster, name, node);
        raft = cluster.raft;
    }

    @Override
    void onStart() {
        heartbeats.clear();
        every(SCAN_NOT_ACTIVE_BROKER_MS, this::scan);
    }

    boolean isLeader() {
        return raft.leader == this;
    }

    void onHeartbeat(Broker broker, int offset) {
        heartbeats.put(broker, scheduler.now);
        offsets.put(broker, offset);
    }

    /** Called when a broker's connection closes, or its heartbeat expires. */
    void onInactive(Broker broker) {
        if (heartbeats.remove(broker) != null && isLeader() && raft.state.master == broker) {
            raft.write(this::replaceMaster);
        }
    }

    private boolean isActive(Broker broker) {
        Long heartbeat = heartbeats.get(broker);
        return heartbeat != null && scheduler.now - heartbeat <= HEARTBEAT_TIMEOUT_MS;
    }

    private void scan() {
        for (Broker broker : cluster.brokers) {
            if (!isActive(broker)) {
                onInactive(broker);
            }
        }
        if (isLeader()
                && scheduler.now - Math.max(scannedAt, raft.leaderSince)
                        >= SCAN_INACTIVE_MASTER_MS) {
            scannedAt = scheduler.now;
            if (raft.state.master != null && !heartbeats.isEmpty()) {
                raft.write(this::replaceMaster);
            }
        }
    }

    private void replaceMaster() {
        SyncState old = raft.state;
        Broker winner = choose();
        if (winner == null) {
            trace("finds no candidate");
            raft.state = new SyncState(null, old.masterEpoch + 1, old.members, old.membersEpoch);
        } else if (winner != old.master) {
            elect(winner, false);
            notifyBrokers();
        }
    }

    private Broker choose() {
        Broker best = null;
        for (Broker broker : cluster.brokers) {
            if (raft.state.contains(broker) && isActive(broker)) {
                if (broker == raft.state.master) {
                    return broker;
                }
                best = best == null || offsets.get(broker) > offsets.get(best) ? broker : best;
            }
        }
        return best;
    }

    private void elect(Broker winner, boolean isDesignated) {
        SyncState old = raft.state;
        raft.state = new SyncState(winner, old.masterEpoch + 1, winner.bit, old.membersEpoch + 1);
        trace(
                "elects "
                        + winner
                        + " for epoch "
                        + raft.state.masterEpoch
                        + (isDesignated ? " at an agent's request" : ""));
        cluster.ledger.onElection(raft.state, isDesignated);
    }

    /** The notifications are not signed, so brokers with ACL reject them. */
    private void notifyBrokers() {
        SyncState state = raft.state;
        for (Broker broker : cluster.brokers) {
            if (isActive(broker) && !cluster.schedule.hasAcl) {
                tell(broker, () -> broker.replicas.changeRole(state, false));
            }
        }
    }

    /** A broker that knows no live master asks for an election. */
    void electIfNeeded(Consumer<SyncState> reply) {
        raft.write(() -> {
            Broker winner = choose();
            if (winner != null && winner != raft.state.master) {
                elect(winner, false);
                notifyBrokers();
            }
            reply.accept(winner == null ? null : raft.state);
        });
    }

    void alterSyncStateSet(SyncState proposal, Consumer<SyncState> reply) {
        raft.write(() -> {
            SyncState old = raft.state;
            boolean isValid =
                    proposal.master == old.master
                            && proposal.masterEpoch == old.masterEpoch
                            && proposal.membersEpoch == old.membersEpoch
                            && proposal.members != old.members
                            && proposal.contains(old.master);
            if (isValid
                    && !cluster.brokers.stream()
                            .filter(proposal::contains)
                            .allMatch(this::isActive)) {
                reply.accept(NOT_ALIVE);
                return;
            }
            if (isValid) {
                raft.state =
                        new SyncState(
                                old.master,
                                old.masterEpoch,
                                proposal.members,
                                old.membersEpoch + 1);
                trace(
                        "SyncStateSet "
                                + Arrays.toString(
                                        cluster.brokers.stream()
                                                .filter(proposal::contains)
                                                .toArray()));
                cluster.invariants.checkElectable();
            }
            reply.accept(isValid ? raft.state : null);
        });
    }

    @Override
    void serve(Request request, Consumer<Response> reply) {
        if (!isLeader()) {
            reply.accept(Wire.error(Wire.NOT_LEADER));
        } else if (request.code == Wire.GET_SYNC_STATE_DATA
                && request.body.equals("[\"" + Cluster.GROUP + "\"]")) {
            reply.accept(Wire.success(syncStateData()));
        } else if (request.code == Wire.ELECT_MASTER
                && Wire.field(request, "designateElect").equals("true")) {
            Broker designated = cluster.brokers.get(Wire.number(request, "brokerId") - 1);
            raft.write(() -> reply.accept(designate(designated)));
        } else {
            super.serve(request, reply);
        }
    }

    /** The request has no epoch, and succeeds even if the master is healthy. */
    private Response designate(Broker broker) {
        if (!raft.state.contains(broker) || !isActive(broker)) {
            return Wire.error(Wire.ELECT_MASTER_FAILED);
        }
        if (broker == raft.state.master) {
            return Wire.error(Wire.MASTER_STILL_EXIST);
        }
        elect(broker, true);
        notifyBrokers();
        return Wire.success("");
    }

    private String syncStateData() {
        SyncState state = raft.state;
        StringJoiner inSync = new StringJoiner(",", "[", "]");
        StringJoiner outOfSync = new StringJoiner(",", "[", "]");
        for (Broker broker : cluster.brokers) {
            (state.contains(broker) ? inSync : outOfSync)
                    .add(
                            "{\"alive\":"
                                    + isActive(broker)
                                    + ",\"brokerAddress\":\""
                                    + broker.advertised
                                    + "\",\"brokerId\":"
                                    + broker.id
                                    + "}");
        }
        String master =
                state.master == null
                        ? ""
                        : ",\"masterAddress\":\""
                                + state.master.advertised
                                + "\",\"masterBrokerId\":"
                                + state.master.id;
        return "{\"replicasInfoTable\":{\""
                + Cluster.GROUP
                + "\":{\"inSyncReplicas\":"
                + inSync
                + master
                + ",\"masterEpoch\":"
                + state.masterEpoch
                + ",\"notInSyncReplicas\":"
                + outOfSync
                + ",\"syncStateSetEpoch\":"
                + state.membersEpoch
                + "}}}";
    }
}
