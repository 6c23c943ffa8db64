package dev.rmq.agent.simulation;

import dev.rmq.agent.remoting.Response.Outcome;

import java.util.List;

/** The receiving side of replication: AutoSwitchHAClient's single thread, and its FlowMonitor. */
final class HaClient {
    private static final int BACKOFF_MS = 5000;
    private static final int CONNECT_TIMEOUT_MS = 5000;
    private static final int SELECT_MS = 1000;
    private static final int FLOW_WINDOW_MS = 1000;

    /** How long a demoted master keeps its connections open. */
    private static final int DEMOTION_MS = 150;

    private enum State {
        BACKOFF,
        CONNECT,
        HANDSHAKE,
        TRANSFER
    }

    boolean isStarted;

    private final Broker broker;
    private final Scheduler scheduler;
    private State state = State.BACKOFF;
    private long stateSince;
    private int attempt;
    private boolean isWoken;
    private String address = "";
    private boolean isAddressFromAgent;
    private HaConnection connection;
    private long lastReadAt;
    private long lastReadTimestamp;
    private long lastWriteAt;
    private long windowAt;
    private long exitsAt;
    private long exitBackoffAt;
    private int bytes;
    private int bytesInSecond;

    HaClient(Broker broker) {
        this.broker = broker;
        scheduler = broker.scheduler;
    }

    void start() {
        isStarted = true;
        isWoken = false;
        address = "";
        bytes = 0;
        bytesInSecond = 0;
        windowAt = scheduler.now;
        connect();
    }

    /** Stops the thread, which exits only when its current call returns. */
    void stop() {
        long blocked = 0;
        long backoff = 0;
        if (state == State.CONNECT || state == State.HANDSHAKE) {
            blocked = CONNECT_TIMEOUT_MS - (scheduler.now - stateSince) % CONNECT_TIMEOUT_MS;
            Jvm source =
                    state == State.CONNECT ? broker.cluster.resolve(address) : connection.source;
            blocked = source != null && source.isRunning() && broker.reaches(source) ? 0 : blocked;
        } else if (state == State.TRANSFER && !isPrompt()) {
            if (connection.source.wasRunning(SELECT_MS) && broker.reaches(connection.source)) {
                blocked = scheduler.between(0, HaService.HEARTBEAT_MS);
                // A heartbeat that arrives before the source closes the connection is an error.
                backoff = blocked < DEMOTION_MS ? BACKOFF_MS : 0;
            } else {
                blocked = SELECT_MS - (scheduler.now - lastReadAt) % SELECT_MS;
            }
        }
        if (isStarted) {
            exitBackoffAt = scheduler.now + blocked;
            exitsAt = exitBackoffAt + backoff;
        }
        isStarted = false;
        disconnect();
    }

    /** Returns how long the stopped thread still runs, unless it is woken. */
    long exitMillis() {
        return Math.max(0, exitsAt - scheduler.now);
    }

    /** Only a changed address wakes the thread. An open connection is not affected. */
    void setAddress(String changed, boolean isFromAgent) {
        if (changed.equals(address)) {
            return;
        }
        address = changed;
        isAddressFromAgent = isFromAgent;
        isWoken = true;
        if (scheduler.now >= exitBackoffAt) {
            exitsAt = Math.min(exitsAt, scheduler.now);
        }
        tick();
    }

    private void enter(State next) {
        state = next;
        stateSince = scheduler.now;
    }

    private void connect() {
        noteRead();
        Broker source = (Broker) broker.cluster.resolve(address);
        if (source == null) {
            enter(State.BACKOFF);
            return;
        }
        enter(State.CONNECT);
        int current = ++attempt;
        broker.rpc.connect(
                source,
                CONNECT_TIMEOUT_MS,
                outcome -> {
                    if (current != attempt) {
                        return;
                    }
                    noteRead();
                    enter(outcome == Outcome.ANSWERED ? State.HANDSHAKE : State.BACKOFF);
                    if (state == State.HANDSHAKE) {
                        HaConnection opened = new HaConnection(source, broker);
                        connection = opened;
                        lastWriteAt = scheduler.now;
                        opened.toSource.send(() -> source.ha.onHandshake(opened));
                    }
                });
    }

    /**
     * Truncates the log to the part that it shares with the source, even if the source is stale.
     */
    void onHandshake(HaConnection sender, List<Integer> sourceLog) {
        if (sender != connection) {
            return;
        }
        int common = 0;
        while (common < Math.min(sourceLog.size(), broker.log.size())
                && sourceLog.get(common).equals(broker.log.get(common))) {
            common++;
        }
        List<Integer> tail = broker.log.subList(common, broker.log.size());
        broker.trace(
                "replicates from "
                        + sender.source
                        + (tail.isEmpty() ? "" : ", truncating " + tail.size() + " messages"));
        SyncState current = broker.cluster.raft.state;
        if (isAddressFromAgent && current.contains(broker) && current.master != sender.source) {
            tail.forEach(message ->
                    broker.cluster.ledger.blame(
                            message, "an agent connected " + broker + " to " + sender.source));
        }
        tail.clear();
        bytes++;
        noteRead();
        enter(State.TRANSFER);
        if (isPrompt()) {
            reportOffset();
        }
    }

    /** Returns true if this models PromptHaClient. */
    private boolean isPrompt() {
        return broker.cluster.hasAgents && !broker.cluster.schedule.hasInertGuard;
    }

    void onData(HaConnection sender, int offset, List<Integer> messages) {
        if (sender != connection) {
            return;
        }
        bytes++;
        noteRead();
        if (offset != broker.log.size()) {
            disconnect();
        } else if (broker.log.addAll(messages)) {
            reportOffset();
        }
    }

    void onClose(HaConnection sender) {
        if (sender == connection) {
            disconnect();
        }
    }

    private void reportOffset() {
        HaConnection current = connection;
        int offset = broker.log.size();
        lastWriteAt = scheduler.now;
        current.toSource.send(() -> current.source.ha.onAck(current, offset));
    }

    private void noteRead() {
        lastReadAt = scheduler.now;
        lastReadTimestamp = broker.wallClock();
    }

    private void disconnect() {
        HaConnection closed = connection;
        if (closed != null) {
            closed.toSource.send(() -> closed.source.ha.close(closed));
            lastReadTimestamp = 0;
        }
        connection = null;
        attempt++;
        enter(State.BACKOFF);
    }

    /** A handshake has no timeout: it lasts until the source responds or resets the connection. */
    void tick() {
        if (!isStarted) {
            return;
        }
        if (scheduler.now - windowAt >= FLOW_WINDOW_MS) {
            windowAt = scheduler.now;
            bytesInSecond = bytes;
            bytes = 0;
        }
        if (state == State.BACKOFF && (isWoken || scheduler.now - stateSince >= BACKOFF_MS)) {
            isWoken = false;
            connect();
        } else if (connection != null && connection.isReset()) {
            disconnect();
        } else if (state == State.TRANSFER
                && scheduler.now - lastReadAt > HaService.HOUSEKEEPING_MS) {
            disconnect();
            connect();
        } else if (state == State.TRANSFER
                && scheduler.now - lastWriteAt > HaService.HEARTBEAT_MS) {
            reportOffset();
        }
    }

    String status() {
        return "{\"haClientRuntimeInfo\":{\"lastReadTimestamp\":"
                + lastReadTimestamp
                + ",\"masterAddr\":\""
                + address
                + "\",\"maxOffset\":"
                + broker.log.size()
                + ",\"transferredByteInSecond\":"
                + bytesInSecond
                + "},\"haConnectionInfo\":[],\"inSyncSlaveNums\":0,\"master\":false}";
    }
}
