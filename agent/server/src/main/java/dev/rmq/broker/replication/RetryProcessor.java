package dev.rmq.broker.replication;

import dev.rmq.broker.Responses;
import dev.rmq.install.RequestHook;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.ThreadFactoryImpl;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Confirms a consumer's retry or dead letter only after replication. No thread waits meanwhile.
 *
 * <p>RocketMQ confirms it at once, even on a fenced master. The consumer then commits its offset,
 * and a failover loses the message.
 */
final class RetryProcessor implements NettyRequestProcessor, RequestHook {
    static final String THREAD_PREFIX = "rmq-retries-";

    /** Each thread reserves direct memory for a message of the maximum size. */
    private static final int THREADS = 2;

    private static final int QUEUE_SIZE = 10_000;

    private final NettyRequestProcessor stock;
    private final Replication replication;

    /** A full queue discards the request, because a rejection would be a response. */
    private final ExecutorService executor =
            new ThreadPoolExecutor(
                    THREADS,
                    THREADS,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(QUEUE_SIZE),
                    new ThreadFactoryImpl(THREAD_PREFIX, true),
                    new ThreadPoolExecutor.DiscardPolicy());

    RetryProcessor(NettyRequestProcessor stock, Replication replication) {
        this.stock = stock;
        this.replication = replication;
    }

    static void install(BrokerController broker, Replication replication) {
        int code = RequestCode.CONSUMER_SEND_MSG_BACK;
        RemotingServer first = broker.getRemotingServer();
        RetryProcessor retries =
                new RetryProcessor(first.getProcessorPair(code).getObject1(), replication);
        retries.register(first);
        retries.register(broker.getFastRemotingServer());
    }

    void register(RemotingServer server) {
        server.registerRPCHook(this);
        server.registerProcessor(RequestCode.CONSUMER_SEND_MSG_BACK, this, executor);
    }

    /** Keeps RocketMQ from responding itself, as it would after an exception or an ACL denial. */
    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        if (Responses.ignoresErrors(request)) {
            request.markOnewayRPC();
        }
    }

    /** RocketMQ would respond to a rejected request before it calls {@link #doBeforeRequest}. */
    @Override
    public boolean rejectRequest() {
        return false;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request)
            throws Exception {
        long epoch = replication.epoch();
        if (stock.rejectRequest() || replication.lacksReplicas()) {
            Responses.send(context, request, unavailable());
            return null;
        }
        RemotingCommand response = stock.processRequest(context, request);
        if (response.getCode() != ResponseCode.SUCCESS) {
            Responses.send(context, request, response);
            return null;
        }
        replication
                .confirm(epoch)
                .thenAccept(isSafe ->
                        Responses.send(context, request, isSafe ? response : unavailable()));
        return null;
    }

    private static RemotingCommand unavailable() {
        return RemotingCommand.createResponseCommand(
                ResponseCode.SYSTEM_ERROR, "the broker cannot store and replicate a retry now");
    }
}
