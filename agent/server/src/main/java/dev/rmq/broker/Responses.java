package dev.rmq.broker;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** Responds to a client after RocketMQ's request handler has returned. */
public final class Responses {
    private Responses() {}

    /**
     * Returns true if the client would take an error response for a success.
     *
     * <p>The Go client 2.1.2 commits its offset after any response to a retry. Without a response,
     * it consumes the message again.
     */
    public static boolean ignoresErrors(RemotingCommand request) {
        return request.getCode() == RequestCode.CONSUMER_SEND_MSG_BACK
                && request.getLanguage() == LanguageCode.GO;
    }

    /** Returns true if the client waits for a response. */
    public static boolean isAwaited(RemotingCommand request) {
        return !request.isOnewayRPC() || ignoresErrors(request);
    }

    /** Sends a response, unless the client expects none or would misread it. */
    public static void send(
            ChannelHandlerContext context, RemotingCommand request, RemotingCommand response) {
        if (isAwaited(request)
                && (response.getCode() == ResponseCode.SUCCESS || !ignoresErrors(request))) {
            response.setOpaque(request.getOpaque());
            response.markResponseType();
            context.channel().writeAndFlush(response);
        }
    }
}
