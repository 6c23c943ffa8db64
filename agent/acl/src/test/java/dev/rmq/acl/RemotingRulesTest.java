package dev.rmq.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;

import org.apache.rocketmq.auth.authorization.context.DefaultAuthorizationContext;
import org.apache.rocketmq.common.action.Action;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.jupiter.api.Test;

import java.util.List;

/** The checks that replace RocketMQ's. */
public class RemotingRulesTest {
    @Test
    public void aSendToARetryTopicNeedsOnlyThatTopicsGroup() throws ReflectiveOperationException {
        ChannelHandlerContext channel =
                new EmbeddedChannel(new ChannelInboundHandlerAdapter()).pipeline().firstContext();
        int[] codes = {
            RequestCode.SEND_MESSAGE, RequestCode.SEND_MESSAGE_V2, RequestCode.SEND_BATCH_MESSAGE
        };
        for (int code : codes) {
            RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
            request.addExtField(code == RequestCode.SEND_MESSAGE ? "topic" : "b", "%RETRY%billing");
            request.addExtField("AccessKey", "user");
            // RocketMQ 5.3 adds this check for an orderly consumer.
            Checks stock = new Checks("c", null);
            stock.group("CLIENT_INNER_PRODUCER", Action.SUB);

            List<DefaultAuthorizationContext> checks =
                    new RemotingRules(channel, request, new Checks("c", stock.list())).apply();
            assertEquals(1, checks.size());
            assertEquals("Group:billing", checks.get(0).getResourceKey());
            assertEquals("User:user", checks.get(0).getSubjectKey());
        }
    }
}
