package dev.rmq.agent.simulation;

import dev.rmq.agent.ha.Electable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;

/**
 * The sending side of replication: AutoSwitchHAService, GroupTransferService and CommitLog's
 * in-sync check. Without the guard, a broker of any role accepts replication connections.
 *
 * <p>With agents, it calls the production {@link Electable} wherever GuardedHaService does.
 */
final class HaService {
    static final int HEARTBEAT_MS = 500;
    static final int HOUSEKEEPING_MS = 5000;
    static final int SLAVE_TIMEOUT_MS = 3000;
    private static final int MAX_TIME_NOT_CAUGHT_UP_MS = 5000;

    /** A proposal that the guard replaces with the electable brokers when it is sent. */
    private static final int ALL_ELECTABLE = 0xfe;

    private final Broker broker;
    private final Scheduler scheduler;
    private final List<HaConnection> connections = new ArrayList<>();
    private final Map<Broker, Long> caughtUpAt = new HashMap<>();
    private final Queue<Send> waiting = new ArrayDeque<>();
    private int syncStateSet;

    /** The set that the controller last confirmed. */
    private int confirmed;

    /** The set that was last proposed to the controller, or 0 after a confirmed change. */
    private int proposed;

    private int confirmOffset;

    /** Null without the replication guard. */
    private final Electable electable;

    HaService(Broker broker) {
        boolean isGuarded = broker.cluster.hasAgents && !broker.cluster.schedule.hasInertGuard;
        electable = isGuarded ? new Electable() : null;
        this.broker = broker;
        scheduler = broker.scheduler;
        // The store's checkpoint keeps this offset across restarts.
        confirmOffset = broker.ha == null ? 0 : broker.ha.confirmOffset;
    }

    /** Replies true to acknowledge the message. */
    void put(int message, Consumer<Boolean> reply) {
        int inSync = Math.max(Integer.bitCount(syncStateSet), Integer.bitCount(proposed));
        if (!broker.replicas.isMaster() || inSync < broker.minInSyncReplicas) {
            reply.accept(false);
            return;
        }
        broker.log.add(message);
        broker.cluster.ledger.onStored(message, broker);
        waiting.add(
                new Send(
                        message,
                        broker.replicas.masterEpoch,
                        broker.log.size(),
                        scheduler.now + SLAVE_TIMEOUT_MS,
                        reply));
        connections.forEach(this::transfer);
        completeSends();
    }

    private void completeSends() {
        while (!waiting.isEmpty()) {
            boolean isLate = scheduler.now >= waiting.peek().deadline;
            if (!isLate && !isReplicated(waiting.peek().offset)) {
                return;
            }
            Send send = waiting.poll();
            boolean isAcknowledged = !isLate && (electable == null || isSafe(send));
            if (isAcknowledged && electable != null) {
                broker.cluster.invariants.onRelease(broker, send.offset, "acknowledged");
            }
            send.reply.accept(isAcknowledged);
        }
    }

    /** What the reput thread delivers to consumers, and what awaitReplication accepts. */
    private void release() {
        if (electable == null || !broker.replicas.isMaster() || !broker.isListening()) {
            return;
        }
        Invariants invariants = broker.cluster.invariants;
        int end = broker.log.size();
        invariants.onRelease(broker, deliverable(), "delivered");
        if (electable.isSafe(end, brokersAt(end), 1)) {
            invariants.onRelease(broker, end, "reported as replicated");
        }
    }

    /** CommitLog.getConfirmOffset. */
    private int deliverable() {
        return localSet() == broker.bit ? broker.log.size() : confirmOffset;
    }

    private int localSet() {
        return electable == null ? syncStateSet : required();
    }

    private Set<Long> connected() {
        return brokersAt(Integer.MIN_VALUE);
    }

    private boolean isSafe(Send send) {
        return electable.isSafe(
                        send.offset,
                        brokersAt(send.offset),
                        broker.cluster.schedule.minInSyncReplicas)
                && broker.replicas.isMaster()
                && broker.replicas.masterEpoch == send.epoch;
    }

    private Set<Long> brokersAt(int offset) {
        int members = broker.bit;
        for (HaConnection connection : connections) {
            members |= connection.ackOffset >= offset ? connection.replica.bit : 0;
        }
        return ids(members);
    }

    private static Set<Long> ids(int members) {
        Set<Long> ids = new HashSet<>();
        for (int rest = members; rest != 0; rest &= rest - 1) {
            ids.add((long) Integer.numberOfTrailingZeros(rest));
        }
        return ids;
    }

    private static int bits(Set<Long> ids) {
        int members = 0;
        for (long id : ids) {
            members |= 1 << id;
        }
        return members;
    }

    private int required() {
        return electable == null ? syncStateSet | proposed : bits(electable.brokers());
    }

    /** Returns the set to send to the controller now, or 0 to send nothing. */
    int updateProposal(int members) {
        return electable == null ? members : ifChanged(electable.expand(connected(), broker.id));
    }

    private int ifChanged(Set<Long> proposal) {
        return electable.isConfirmed(proposal) ? 0 : bits(proposal);
    }

    /** ProposalCheck, before the request. */
    boolean maySend(SyncState proposal) {
        return electable == null || electable.maySend(ids(proposal.members), proposal.membersEpoch);
    }

    /** ProposalCheck, after the response. */
    void onNotAlive(SyncState proposal) {
        if (electable != null) {
            electable.onNotAlive(
                    ids(proposal.members),
                    proposal.membersEpoch,
                    connected(),
                    broker.cluster.schedule.minInSyncReplicas);
        }
    }

    /** This ignores minInSyncReplicas: a set that has shrunk to the master acknowledges alone. */
    private boolean isReplicated(int offset) {
        int required = required();
        int replicas = 1;
        for (HaConnection connection : connections) {
            if ((required & connection.replica.bit) != 0 && connection.ackOffset >= offset) {
                replicas++;
            }
        }
        return replicas >= Integer.bitCount(required);
    }

    /** If closing a connection shrinks the set, a demoted master acknowledges its waiting sends. */
    void onDemotion(boolean isFromAgent) {
        completeSends();
        for (Send send : waiting) {
            if (isFromAgent) {
                broker.cluster.ledger.blame(send.message, "an agent demoted " + broker);
            }
        }
        new ArrayList<>(connections).forEach(this::close);
    }

    void setSyncStateSet(int members, int epoch) {
        if (electable != null) {
            electable.confirm(ids(members), epoch);
        }
        confirmed = members;
        syncStateSet = members;
        proposed = 0;
        updateConfirmOffset();
        completeSends();
    }

    private void propose(int members) {
        proposed = members;
        if (electable != null) {
            electable.join(ids(members), broker.log::size);
        } else if (broker.replicas.isMaster()) {
            broker.replicas.report(members);
        }
    }

    /** Returns the set that the periodic check sends to the controller, or 0 to send nothing. */
    int shrink() {
        int members = localSet();
        for (Broker replica : broker.cluster.brokers) {
            Long time = caughtUpAt.get(replica);
            if (replica != broker
                    && (time == null || scheduler.now - time > MAX_TIME_NOT_CAUGHT_UP_MS)) {
                members &= ~replica.bit;
            }
        }
        proposed = members != localSet() ? members : proposed;
        if (electable != null) {
            return ifChanged(electable.shrink(ids(members), connected(), broker.id));
        }
        return members == confirmed ? 0 : members;
    }

    void onHandshake(HaConnection connection) {
        if (electable != null && !broker.replicas.isMaster()) {
            connection.toReplica.send(() -> connection.client.onClose(connection));
            return;
        }
        connections.add(connection);
        connection.lastReadAt = scheduler.now;
        List<Integer> log = new ArrayList<>(broker.log);
        connection.toReplica.send(() -> connection.client.onHandshake(connection, log));
    }

    void onAck(HaConnection connection, int offset) {
        if (!connections.contains(connection)) {
            return;
        }
        connection.lastReadAt = scheduler.now;
        connection.ackOffset = offset;
        if (connection.nextOffset < 0) {
            connection.nextOffset = offset;
            transfer(connection);
        }
        Broker replica = connection.replica;
        if (broker.replicas.isMaster() && !connection.isLearner) {
            if (offset >= deliverable() && (localSet() & replica.bit) == 0) {
                caughtUpAt.put(replica, scheduler.now);
                int members = localSet() | replica.bit;
                broker.preempt(() -> propose(members));
            }
            if (electable != null && electable.advance((long) replica.id, offset)) {
                broker.replicas.report(ALL_ELECTABLE);
            }
        }
        if ((localSet() & replica.bit) != 0) {
            updateConfirmOffset();
        }
        completeSends();
    }

    private void updateConfirmOffset() {
        int required = required();
        int missing = required & ~broker.bit;
        int offset = broker.log.size();
        for (HaConnection connection : connections) {
            if ((required & connection.replica.bit) != 0) {
                missing &= ~connection.replica.bit;
                offset = connection.ackOffset > 0 ? Math.min(offset, connection.ackOffset) : offset;
            }
        }
        if (missing == 0 && (electable == null || electable.isSafe(offset, brokersAt(offset), 1))) {
            confirmOffset = offset;
        }
    }

    /**
     * Sends new messages, or a heartbeat. A replica counts as caught up once all data is written.
     */
    private void transfer(HaConnection connection) {
        int from = connection.nextOffset;
        int end = broker.log.size();
        if (from < 0 || from >= end && scheduler.now - connection.lastWriteAt <= HEARTBEAT_MS) {
            return;
        }
        List<Integer> messages = new ArrayList<>(broker.log.subList(Math.min(from, end), end));
        connection.nextOffset += messages.size();
        connection.lastWriteAt = scheduler.now;
        caughtUpAt.put(connection.replica, scheduler.now);
        connection.toReplica.send(() -> connection.client.onData(connection, from, messages));
    }

    void tick() {
        for (int i = connections.size() - 1; i >= 0; i--) {
            HaConnection connection = connections.get(i);
            if (scheduler.now - connection.lastReadAt > HOUSEKEEPING_MS) {
                close(connection);
            } else {
                transfer(connection);
            }
        }
        completeSends();
        release();
    }

    void close(HaConnection connection) {
        if (connections.remove(connection)) {
            connection.toReplica.send(() -> connection.client.onClose(connection));
            if (electable != null) {
                if (broker.replicas.isMaster()) {
                    broker.replicas.report(ALL_ELECTABLE);
                }
            } else if ((syncStateSet & connection.replica.bit) != 0) {
                int remaining = syncStateSet & ~connection.replica.bit;
                syncStateSet = broker.cluster.schedule.shrinksLocally ? remaining : syncStateSet;
                propose(remaining);
                completeSends();
            }
        }
    }

    void closeConnections() {
        connections.forEach(connection ->
                connection.toReplica.send(() -> connection.client.onClose(connection)));
        connections.clear();
        confirmOffset = Math.min(confirmOffset, broker.log.size());
    }

    String status() {
        StringJoiner list = new StringJoiner(",", "[", "]");
        for (HaConnection connection : connections) {
            list.add(
                    "{\"addr\":\""
                            + connection.replica.ip
                            + ":40000\",\"diff\":"
                            + (broker.log.size() - connection.ackOffset)
                            + ",\"inSync\":"
                            + ((localSet() & connection.replica.bit) != 0)
                            + ",\"slaveAckOffset\":"
                            + connection.ackOffset
                            + "}");
        }
        return "{\"haClientRuntimeInfo\":{\"lastReadTimestamp\":0,\"maxOffset\":0,\"transferredByteInSecond\":0},"
                   + "\"haConnectionInfo\":"
                + list
                + ",\"inSyncSlaveNums\":"
                + (Integer.bitCount(localSet()) - 1)
                + ",\"master\":true,\"masterCommitLogMaxOffset\":"
                + broker.log.size()
                + "}";
    }

    private static final class Send {
        final int message;
        final int epoch;
        final int offset;
        final long deadline;
        final Consumer<Boolean> reply;

        Send(int message, int epoch, int offset, long deadline, Consumer<Boolean> reply) {
            this.epoch = epoch;
            this.message = message;
            this.offset = offset;
            this.deadline = deadline;
            this.reply = reply;
        }
    }
}
