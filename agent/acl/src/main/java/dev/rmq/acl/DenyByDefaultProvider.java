package dev.rmq.acl;

import com.google.protobuf.GeneratedMessageV3;

import io.grpc.Metadata;
import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.auth.authorization.context.DefaultAuthorizationContext;
import org.apache.rocketmq.auth.authorization.exception.AuthorizationException;
import org.apache.rocketmq.auth.authorization.provider.DefaultAuthorizationProvider;
import org.apache.rocketmq.common.action.Action;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.util.List;
import java.util.function.Predicate;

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
            RemotingRules rules = new RemotingRules(channel, request, checks);
            if (request.getCode() == RequestCode.HEART_BEAT) {
                CheckRouter.onHeartbeat(channel, rules.producerGroups(), publisher(rules));
            }
            return rules.apply();
        } catch (ReflectiveOperationException | RuntimeException e) {
            String denial =
                    "cannot authorize request "
                            + request.getCode()
                            + ": "
                            + e.getClass().getSimpleName();
            log.info("[AUTHORIZATION] {}, from {}", denial, channel.channel().remoteAddress());
            throw new AuthorizationException(denial, e);
        }
    }

    /** Returns the test whether a request's user may publish to a topic at the time of the test. */
    private Predicate<String> publisher(RemotingRules rules) {
        return topic -> {
            Checks checks = new Checks(authConfig.getClusterName(), null);
            checks.topic(topic, Action.PUB);
            rules.identifyCaller(checks);
            try {
                authorize(checks.list().get(0)).join();
                return true;
            } catch (RuntimeException denied) {
                return false;
            }
        };
    }

    @Override
    public List<DefaultAuthorizationContext> newContexts(
            Metadata headers, GeneratedMessageV3 request) {
        Checks checks =
                new Checks(authConfig.getClusterName(), super.newContexts(headers, request));
        return GrpcRules.apply(headers, request, checks);
    }
}
