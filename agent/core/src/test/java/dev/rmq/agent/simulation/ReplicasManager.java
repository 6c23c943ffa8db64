package dev.rmq.agent.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * RocketMQ's class of this name: a broker's role, and its requests to controllers and name servers.
 */
final class ReplicasManager {
    private static final int HEARTBEAT_MS = 1000;
    private static final int SYNC_CONTROLLER_METADATA_MS = 2000;
    private static final int SYNC_BROKER_METADATA_MS = 5000;
    private static final int CHECK_SYNC_STATE_SET_MS = 1000;
    private static final int FIRST_CHECK_MS = 3000;
    private static final int REGISTER_MS = 10_000;
    private static final int RETRY_MS = 5000;
    private static final int TIMEOUT_MS = 3000;
    private static final int JOIN_POLL_MS = 50;

    /** Null until the broker has a role. */
    Broker master;

    int masterEpoch;
    long roleChangedAt;

    private final Broker broker;
    private final Cluster cluster;
    private Controller leader;
    private int membersEpoch;
    private boolean isReporting;
    private boolean isChecking;
    private int nextReport;

    ReplicasManager(Broker broker) {
        this.broker = broker;
        cluster = broker.cluster;
    }

    void start() {
        join();
        broker.every(
                HEARTBEAT_MS,
                () -> {
                    if (master != null) {
                        sendHeartbeats();
                    }
                });
        broker.every(SYNC_CONTROLLER_METADATA_MS, this::findLeader);
        broker.every(SYNC_BROKER_METADATA_MS, this::syncMetadata);
        broker.every(REGISTER_MS, () -> register(() -> {}));
        broker.every(
                CHECK_SYNC_STATE_SET_MS,
                () -> {
                    if (isMaster() && broker.scheduler.now - roleChangedAt >= FIRST_CHECK_MS) {
                        checkSyncStateSet();
                    }
                });
    }

    boolean isMaster() {
        return master == broker;
    }

    private void join() {
        if (master == null) {
            findLeader();
            sendHeartbeats();
            broker.after(10, this::requestElection);
            broker.after(RETRY_MS, this::join);
        }
    }

    private void sendHeartbeats() {
        int offset = broker.log.size();
        for (Controller controller : cluster.controllers) {
            broker.tell(controller, () -> controller.onHeartbeat(broker, offset));
        }
    }

    private void findLeader() {
        for (Controller controller : cluster.controllers) {
            if (cluster.raft.leader != null
                    && controller.isRunning()
                    && broker.reaches(controller)) {
                leader = cluster.raft.leader;
            }
        }
    }

    /** {@code done} gets null if the request fails. */
    private void askLeader(
            BiConsumer<Controller, Consumer<SyncState>> handler, Consumer<SyncState> done) {
        Controller asked = leader;
        if (asked == null) {
            done.accept(null);
            return;
        }
        broker.rpc.<SyncState>call(
                asked,
                TIMEOUT_MS,
                reply -> {
                    if (asked.isLeader()) {
                        handler.accept(asked, reply);
                    } else {
                        reply.accept(null);
                    }
                },
                (outcome, state) -> done.accept(state));
    }

    private void requestElection() {
        askLeader(Controller::electIfNeeded, state -> changeRole(state, false));
    }

    private void syncMetadata() {
        askLeader(
                (controller, reply) -> reply.accept(cluster.raft.state),
                state -> {
                    if (state == null || master == null) {
                        return;
                    }
                    if (state.masterEpoch > masterEpoch && state.master == null) {
                        requestElection();
                    } else if (state.masterEpoch == masterEpoch && isMaster()) {
                        changeSyncStateSet(state);
                    } else {
                        changeRole(state, false);
                    }
                });
    }

    /** Runs a task once the current role change no longer waits for the replication thread. */
    void whenIdle(Runnable task) {
        long busy = broker.haClient.exitMillis();
        if (busy == 0) {
            task.run();
        } else {
            broker.after(Math.min(busy, JOIN_POLL_MS), () -> whenIdle(task));
        }
    }

    void changeRole(SyncState state, boolean isFromAgent) {
        if (state == null || state.masterEpoch <= masterEpoch || !broker.isListening()) {
            return;
        }
        if (state.master != master) {
            broker.haClient.stop();
        }
        if (broker.haClient.exitMillis() > 0) {
            whenIdle(() -> changeRole(state, isFromAgent));
            return;
        }
        broker.trace(
                state.master == broker
                        ? "is the master in epoch " + state.masterEpoch
                        : "follows " + state.master);
        boolean isSameMaster = state.master == master;
        if (isMaster() && !isSameMaster) {
            broker.ha.onDemotion(isFromAgent);
        }
        master = state.master;
        masterEpoch = state.masterEpoch;
        if (!isSameMaster) {
            roleChangedAt = broker.scheduler.now;
            broker.ha.closeConnections();
        }
        if (isMaster()) {
            cluster.ledger.onPromotion(broker, masterEpoch);
            changeSyncStateSet(state);
        } else if (!isSameMaster || !broker.haClient.isStarted) {
            broker.haClient.start();
        }
        broker.after(broker.scheduler.between(5, 150), () -> register(() -> {}));
    }

    private void changeSyncStateSet(SyncState state) {
        if (state.membersEpoch > membersEpoch) {
            membersEpoch = state.membersEpoch;
            broker.ha.setSyncStateSet(state.members, membersEpoch);
        }
    }

    /** One thread sends these reports. Of those that queue behind it, the model keeps the last. */
    void report(int members) {
        if (isReporting) {
            nextReport = members;
            return;
        }
        nextReport = 0;
        isReporting = true;
        alterSyncStateSet(
                broker.ha.updateProposal(members),
                () -> {
                    isReporting = false;
                    if (nextReport != 0) {
                        report(nextReport);
                    }
                });
    }

    /** The periodic check sends its proposals on a thread of its own. */
    private void checkSyncStateSet() {
        if (!isChecking) {
            isChecking = true;
            alterSyncStateSet(broker.ha.shrink(), () -> isChecking = false);
        }
    }

    /** The thread reads the epochs only after it has computed {@code members}, which may be 0. */
    private void alterSyncStateSet(int members, Runnable done) {
        if (members == 0) {
            done.run();
        } else {
            broker.preempt(
                    () -> send(new SyncState(broker, masterEpoch, members, membersEpoch), done));
        }
    }

    private void send(SyncState proposal, Runnable done) {
        if (!broker.ha.maySend(proposal)) {
            done.run();
            return;
        }
        while ((proposal.members & ~cluster.raft.state.members) != 0 && !cluster.atJoin.isEmpty()) {
            cluster.atJoin.poll().start();
        }
        askLeader(
                (controller, reply) -> controller.alterSyncStateSet(proposal, reply),
                state -> {
                    if (state == Controller.NOT_ALIVE) {
                        broker.ha.onNotAlive(proposal);
                    } else if (state != null) {
                        changeSyncStateSet(state);
                    }
                    done.run();
                });
    }

    /** Waits for all name servers, and then takes the master's address from the first response. */
    void register(Runnable done) {
        if (master == null || !broker.isListening()) {
            done.run();
            return;
        }
        boolean isMaster = isMaster();
        int epoch = masterEpoch;
        String haAddress = broker.config.get("brokerIP2") + ":" + Broker.HA_PORT;
        List<String> results = new ArrayList<>();
        for (NameServer nameServer : cluster.nameServers) {
            broker.rpc.<String>call(
                    nameServer,
                    TIMEOUT_MS,
                    reply -> reply.accept(nameServer.register(broker, isMaster, epoch, haAddress)),
                    (outcome, result) -> {
                        results.add(result);
                        if (results.size() == cluster.nameServers.size()) {
                            results.removeIf(failed -> failed == null);
                            if (!results.isEmpty() && !results.get(0).isEmpty()) {
                                broker.haClient.setAddress(results.get(0), false);
                            }
                            done.run();
                        }
                    });
        }
    }
}
