package dev.rmq.acl;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Sends a transaction check, which contains the message, only to a user who may publish to its
 * topic. Producer groups have no permissions, so any user can join any of them.
 */
final class CheckRouter extends ChannelOutboundHandlerAdapter {
    private static final Set<CheckRouter> CONNECTIONS = ConcurrentHashMap.newKeySet();

    private volatile Set<String> groups = Collections.emptySet();
    private volatile Predicate<String> mayPublish = topic -> false;
    private volatile ChannelHandlerContext next;

    /** Records a connection's heartbeat, before the server adds it to these producer groups. */
    static void onHeartbeat(
            ChannelHandlerContext connection, Set<String> groups, Predicate<String> mayPublish) {
        synchronized (connection) {
            CheckRouter router = connection.pipeline().get(CheckRouter.class);
            if (router == null) {
                CheckRouter added = new CheckRouter();
                // With another executor than the encoder's, each response would change threads.
                connection.pipeline().addLast(connection.executor(), added);
                added.next = connection.pipeline().context(added);
                CONNECTIONS.add(added);
                connection.channel().closeFuture().addListener(end -> CONNECTIONS.remove(added));
                router = added;
            }
            router.mayPublish = mayPublish;
            router.groups = groups;
        }
    }

    /** A check without a permitted producer is dropped. The broker repeats it. */
    @Override
    public void write(ChannelHandlerContext context, Object output, ChannelPromise promise) {
        RemotingCommand command =
                output instanceof RemotingCommand ? (RemotingCommand) output : null;
        if (command == null
                || command.isResponseType()
                || command.getCode() != RequestCode.CHECK_TRANSACTION_STATE) {
            context.write(output, promise);
            return;
        }

        MessageExt message = MessageDecoder.decode(ByteBuffer.wrap(command.getBody()), false);
        if (mayPublish.test(message.getTopic())) {
            context.write(command, promise);
            return;
        }
        promise.trySuccess();
        String group = message.getProperty(MessageConst.PROPERTY_PRODUCER_GROUP);
        List<CheckRouter> others = new ArrayList<>(CONNECTIONS);
        others.removeIf(other -> other == this || !other.groups.contains(group));
        Collections.shuffle(others);
        others.stream()
                .filter(other -> other.mayPublish.test(message.getTopic()))
                .findFirst()
                .ifPresent(other -> other.next.writeAndFlush(command));
    }
}
