package dev.rmq.broker.forward;

import dev.rmq.agent.ha.Relay;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Passes one kind of request to RocketMQ's processor, or to the {@link Forwarder}.
 *
 * <p>RocketMQ checks ACL before it calls a processor. So both brokers check a forwarded request.
 */
final class Gate implements NettyRequestProcessor {
    /** The forwarded requests that store a message. */
    static final int[] WRITES = {
        RequestCode.SEND_MESSAGE,
        RequestCode.SEND_MESSAGE_V2,
        RequestCode.SEND_BATCH_MESSAGE,
        RequestCode.CONSUMER_SEND_MSG_BACK,
        RequestCode.END_TRANSACTION,
        RequestCode.ACK_MESSAGE,
        RequestCode.BATCH_ACK_MESSAGE,
        RequestCode.CHANGE_MESSAGE_INVISIBLETIME
    };

    /** The other forwarded requests. Heartbeats and {@link Replies} belong to a connection. */
    static final int[] READS = {
        RequestCode.PULL_MESSAGE,
        RequestCode.LITE_PULL_MESSAGE,
        RequestCode.POP_MESSAGE,
        RequestCode.QUERY_CONSUMER_OFFSET,
        RequestCode.UPDATE_CONSUMER_OFFSET,
        RequestCode.LOCK_BATCH_MQ,
        RequestCode.UNLOCK_BATCH_MQ
    };

    final NettyRequestProcessor stock;
    final ExecutorService executor;
    final boolean isWrite;
    private final Forwarder forwarder;
    private final RemotingServer server;
    private final int code;

    Gate(Forwarder forwarder, RemotingServer server, int code, boolean isWrite) {
        this.forwarder = forwarder;
        this.server = server;
        this.code = code;
        this.isWrite = isWrite;
        Pair<NettyRequestProcessor, ExecutorService> pair = processor(server, code);
        stock = pair.getObject1();
        executor = pair.getObject2();
    }

    static Pair<NettyRequestProcessor, ExecutorService> processor(RemotingServer server, int code) {
        Pair<NettyRequestProcessor, ExecutorService> own = server.getProcessorPair(code);
        return own == null ? server.getDefaultProcessorPair() : own;
    }

    /**
     * A replica's pools are empty. Once it is the master, all forwarded requests arrive on one
     * connection, where each would wait for the thread starts of those before it.
     */
    void startThreads() {
        if (executor instanceof ThreadPoolExecutor) {
            ((ThreadPoolExecutor) executor).prestartAllCoreThreads();
        }
    }

    void register() {
        server.registerProcessor(code, this, executor);
    }

    @Override
    public boolean rejectRequest() {
        return forwarder.isLocal() && stock.rejectRequest();
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request)
            throws Exception {
        if (isWrite) {
            forwarder.activeWrites.incrementAndGet();
        }
        try {
            if (!forwarder.intercepts(isWrite) || isOffsetCopy(request)) {
                return stock.processRequest(context, request);
            }
        } finally {
            if (isWrite) {
                forwarder.activeWrites.decrementAndGet();
            }
        }
        return forwarder.enqueue(new HeldRequest(this, context, request, forwarder.bytes));
    }

    /** The sidecar copies the master's offsets to this broker. They must not go back. */
    private boolean isOffsetCopy(RemotingCommand request) {
        return code == RequestCode.UPDATE_CONSUMER_OFFSET
                && request.getExtFields().containsKey(Relay.OFFSET_COPY);
    }
}
