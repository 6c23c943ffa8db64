package dev.rmq.broker.forward;

import dev.rmq.broker.Responses;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Offers a reply of request-reply messaging to the group's other brokers, if its requester is not
 * connected to this one. After a switchover, the two clients find the new master at different
 * times.
 */
final class Replies implements NettyRequestProcessor {
    static final int[] CODES = {RequestCode.SEND_REPLY_MESSAGE, RequestCode.SEND_REPLY_MESSAGE_V2};

    /** The remark of an offered reply, which is not offered again. No signature covers it. */
    private static final String OFFERED = "rmq-offered";

    private static final int TIMEOUT_MS = 2000;

    private final Forwarder forwarder;
    private final LocalBroker broker;
    private final NettyRequestProcessor stock;

    Replies(Forwarder forwarder, LocalBroker broker, NettyRequestProcessor stock) {
        this.forwarder = forwarder;
        this.broker = broker;
        this.stock = stock;
    }

    @Override
    public boolean rejectRequest() {
        return stock.rejectRequest();
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request)
            throws Exception {
        forwarder.onRequest();
        RemotingCommand failure = stock.processRequest(context, request);
        if (failure == null
                || failure.getCode() != ResponseCode.SYSTEM_ERROR
                || OFFERED.equals(request.getRemark())
                || forwarder.bytes.get() > Forwarder.MAX_BYTES) {
            return failure;
        }

        List<String> peers = broker.peers();
        long size = HeldRequest.sizeOf(request);
        CompletableFuture<RemotingCommand> result = new CompletableFuture<>();
        CompletableFuture<?>[] offers = new CompletableFuture<?>[peers.size()];
        for (int i = 0; i < offers.length; i++) {
            offers[i] = offer(peers.get(i), request, result);
        }
        forwarder.bytes.addAndGet(size);
        CompletableFuture.allOf(offers)
                .whenComplete((none, error) -> {
                    forwarder.bytes.addAndGet(-size);
                    result.complete(failure);
                });
        result.thenAccept(response -> Responses.send(context, request, response));
        return null;
    }

    private CompletableFuture<?> offer(
            String peer, RemotingCommand request, CompletableFuture<RemotingCommand> result) {
        RemotingCommand copy = HeldRequest.copy(request);
        copy.setRemark(OFFERED);
        return forwarder
                .client()
                .invoke(peer, copy, TIMEOUT_MS)
                .thenAccept(response -> {
                    if (response.getCode() == ResponseCode.SUCCESS) {
                        result.complete(response);
                    }
                });
    }
}
