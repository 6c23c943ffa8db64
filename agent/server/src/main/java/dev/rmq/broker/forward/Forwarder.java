package dev.rmq.broker.forward;

import dev.rmq.agent.Pod;
import dev.rmq.agent.ha.Relay;

import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Queues client requests while the master changes, and passes them on in their order. */
final class Forwarder implements Relay {
    /** Clients wait 3 s. A request that is passed on later could overtake its own retry. */
    static final long MAX_HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(2700);

    /** The limit for queued requests and those that await the master's response. */
    static final long MAX_BYTES = Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 8);

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    final AtomicInteger activeWrites = new AtomicInteger();
    final AtomicLong bytes = new AtomicLong();

    private final LocalBroker broker;
    private final RemotingClient client;
    private final List<Gate> gates = new ArrayList<>();
    private final Queue<HeldRequest> queue = new ConcurrentLinkedQueue<>();
    private final Queue<String> unconnected = new ConcurrentLinkedQueue<>();
    private final Thread dispatcher = new Thread(this::dispatchForever, "rmq-forwarder");
    private volatile boolean isLocal = true;

    /** Null while requests are held. */
    private volatile String master;

    private volatile boolean isFlushed;
    private volatile boolean mayHaveLongPolls;
    private volatile long lastRequestAt = System.nanoTime() - IDLE_NANOS;
    private boolean isClientStarted;

    private Forwarder(LocalBroker broker, RemotingClient client) {
        this.broker = broker;
        this.client = client;
    }

    /** Changes the servers only after everything else has succeeded. */
    static Forwarder install(
            LocalBroker broker, RemotingClient client, List<RemotingServer> servers) {
        Forwarder forwarder = new Forwarder(broker, client);
        HeldRequest.copy(HeldRequest.unavailable("a check for linkage errors"));
        for (RemotingServer server : servers) {
            for (int code : Gate.WRITES) {
                forwarder.gates.add(new Gate(forwarder, server, code, true));
            }
            for (int code : Gate.READS) {
                forwarder.gates.add(new Gate(forwarder, server, code, false));
            }
        }
        forwarder.gates.forEach(Gate::startThreads);
        forwarder.dispatcher.setDaemon(true);
        forwarder.dispatcher.start();
        forwarder.gates.forEach(Gate::register);
        for (RemotingServer server : servers) {
            for (int code : Replies.CODES) {
                Pair<NettyRequestProcessor, ExecutorService> stock = Gate.processor(server, code);
                Replies replies = new Replies(forwarder, broker, stock.getObject1());
                server.registerProcessor(code, replies, stock.getObject2());
            }
        }
        return forwarder;
    }

    boolean isLocal() {
        return isLocal;
    }

    boolean intercepts(boolean isWrite) {
        return !isLocal || isWrite && broker.isAwaitingReplicas();
    }

    /** Returns null, or the response if the queue is full. */
    RemotingCommand enqueue(HeldRequest request) {
        lastRequestAt = request.receivedAt;
        if (bytes.get() > MAX_BYTES) {
            request.free();
            return HeldRequest.unavailable("the request queue is full");
        }
        request.protectFromTimeout();
        queue.add(request);
        LockSupport.unpark(dispatcher);
        return null;
    }

    /** Prolongs the forwarding. */
    void onRequest() {
        if (!isLocal) {
            lastRequestAt = System.nanoTime();
        }
    }

    @Override
    public void announceStop() {
        broker.announceStop();
    }

    @Override
    public void connect(List<String> addresses) {
        unconnected.addAll(addresses);
        LockSupport.unpark(dispatcher);
    }

    @Override
    public boolean hold() {
        master = null;
        if (isLocal) {
            isFlushed = false;
            setLocal(false);
        }
        return isFlushed;
    }

    @Override
    public void forwardTo(String address) {
        master = address;
        mayHaveLongPolls = true;
        LockSupport.unpark(dispatcher);
    }

    @Override
    public boolean isIdle() {
        return bytes.get() == 0 && System.nanoTime() - lastRequestAt >= IDLE_NANOS;
    }

    @Override
    public void release() {
        master = null;
        setLocal(true);
    }

    private void setLocal(boolean value) {
        isLocal = value;
        LockSupport.unpark(dispatcher);
    }

    private void dispatchForever() {
        while (true) {
            try {
                prepare();
            } catch (RuntimeException | LinkageError e) {
                Pod.AGENT.log("error while forwarding: " + e);
            }
            while (!queue.isEmpty() && dispatch(queue.peek())) {
                queue.remove();
            }
            if (queue.isEmpty() && (isLocal || isFlushed)) {
                LockSupport.park();
            } else {
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }

    private void prepare() {
        for (String address = unconnected.poll(); address != null; address = unconnected.poll()) {
            // Any response will do, including a denial.
            int code = RequestCode.GET_BROKER_HA_STATUS;
            client().invoke(address, RemotingCommand.createRequestCommand(code, null), 3000);
        }
        if (!isLocal && !isFlushed && activeWrites.get() == 0) {
            try {
                broker.flush();
            } finally {
                isFlushed = true;
            }
        }
        if (mayHaveLongPolls) {
            mayHaveLongPolls = false;
            broker.endLongPolls();
        }
    }

    /** Returns false if the request must stay in the queue. */
    private boolean dispatch(HeldRequest request) {
        String address = master;
        try {
            if (System.nanoTime() - request.receivedAt > MAX_HOLD_NANOS) {
                request.respond(HeldRequest.unavailable("no master was ready in time"));
            } else if (address != null) {
                request.forward(client(), address);
            } else if (intercepts(true)) {
                return false;
            } else {
                request.processLocally();
            }
        } catch (InterruptedException | RemotingException | RuntimeException | LinkageError e) {
            request.respond(HeldRequest.unknown(e));
        }
        return true;
    }

    /** An idle forwarder runs no client threads. */
    synchronized RemotingClient client() {
        if (!isClientStarted) {
            isClientStarted = true;
            client.start();
        }
        return client;
    }
}
