package dev.rmq.store;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.util.concurrent.Callable;

/**
 * Withholds the progress of delayed and timer messages until the due messages are replicated.
 *
 * <p>Replicas copy that progress separately from the commit log. A promoted replica would skip the
 * due messages that it has not received.
 */
final class ReplicatedProgress implements NettyRequestProcessor {
    static final int[] REQUESTS = {
        RequestCode.GET_ALL_DELAY_OFFSET, RequestCode.GET_TIMER_CHECK_POINT
    };

    private final NettyRequestProcessor stock;
    private final Callable<Boolean> awaitReplication;

    ReplicatedProgress(NettyRequestProcessor stock, Callable<Boolean> awaitReplication) {
        this.stock = stock;
        this.awaitReplication = awaitReplication;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request)
            throws Exception {
        RemotingCommand progress = stock.processRequest(context, request);
        return awaitReplication.call()
                ? progress
                : RemotingCommand.createResponseCommand(
                        ResponseCode.SERVICE_NOT_AVAILABLE, "due messages are not replicated yet");
    }

    @Override
    public boolean rejectRequest() {
        return stock.rejectRequest();
    }
}
