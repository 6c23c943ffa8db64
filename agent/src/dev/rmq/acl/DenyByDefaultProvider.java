package dev.rmq.acl;

import com.google.protobuf.GeneratedMessageV3;

import io.grpc.Metadata;
import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.auth.authorization.context.DefaultAuthorizationContext;
import org.apache.rocketmq.auth.authorization.exception.AuthorizationException;
import org.apache.rocketmq.auth.authorization.provider.DefaultAuthorizationProvider;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

import java.util.List;

/**
 * The {@code authorizationProvider} of brokers and proxies.
 *
 * <p>RocketMQ 5.3.0 to 5.5.0 allow every request for which they find no permission to check. This
 * provider keeps RocketMQ's checks, adds the missing ones for client requests, and reserves every
 * other request for administrators. RocketMQ still evaluates the checks against its ACLs.
 */
public final class DenyByDefaultProvider extends DefaultAuthorizationProvider {
    @Override
    public List<DefaultAuthorizationContext> newContexts(
            ChannelHandlerContext channel, RemotingCommand request) {
        Checks checks =
                new Checks(authConfig.getClusterName(), super.newContexts(channel, request));
        try {
            return new RemotingRules(channel, request, checks).apply();
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new AuthorizationException(
                    "cannot authorize request "
                            + request.getCode()
                            + ": "
                            + e.getClass().getSimpleName(),
                    e);
        }
    }

    @Override
    public List<DefaultAuthorizationContext> newContexts(
            Metadata headers, GeneratedMessageV3 request) {
        Checks checks =
                new Checks(authConfig.getClusterName(), super.newContexts(headers, request));
        return GrpcRules.apply(headers, request, checks);
    }
}
