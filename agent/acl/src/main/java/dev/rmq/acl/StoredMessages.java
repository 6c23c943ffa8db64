package dev.rmq.acl;

import io.netty.channel.ChannelHandlerContext;

import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.AdminBrokerProcessor;
import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.config.BrokerRole;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Read-only access to a broker's store, for requests that name a message by its offset. */
final class StoredMessages {
    /** A producer can commit a transaction before the broker has indexed its half message. */
    private static final long MAX_INDEX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A former master that forwards requests gets the message only through replication. */
    private static final long MAX_REPLICATION_WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The fields that this class reads, as literals for the agent's linkage check. */
    static final String SERVER = "remoting.netty.NettyRemotingServer$NettyServerHandler#this$0";

    static final String BROKER = "broker.processor.AdminBrokerProcessor#brokerController";

    private final MessageStore store;

    private StoredMessages(MessageStore store) {
        this.store = store;
    }

    /**
     * Returns the store of the server that accepted a connection, or null on a proxy. RocketMQ
     * gives a provider no reference to its broker, so this reads two non-public fields.
     */
    static StoredMessages behind(ChannelHandlerContext channel) throws IllegalAccessException {
        RemotingServer server = (RemotingServer) read(channel.handler(), SERVER);
        // Forwarding wraps the processors of client requests, but not the default one.
        Pair<?, ?> pair = server.getDefaultProcessorPair();
        Object processor = pair == null ? null : pair.getObject1();
        if (!(processor instanceof AdminBrokerProcessor)) {
            return null;
        }
        BrokerController broker = (BrokerController) read(processor, BROKER);
        return new StoredMessages(broker.getMessageStore());
    }

    private static Object read(Object owner, String field) throws IllegalAccessException {
        return FieldUtils.readField(owner, field.substring(field.indexOf('#') + 1), true);
    }

    /**
     * Returns the message that starts at a commit log offset, or null. A message body can imitate a
     * message, so the consume queue must confirm the offset.
     */
    MessageExt at(long offset) {
        long calledAt = System.nanoTime();
        while (store.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE
                && store.getConfirmOffset() <= offset
                && System.nanoTime() - calledAt < MAX_REPLICATION_WAIT_NANOS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
        MessageExt message = store.lookMessageByOffset(offset);
        if (message == null) {
            return null;
        }
        String topic = message.getTopic();
        int queue = message.getQueueId();
        long start = System.nanoTime();
        while (maxOffset(topic, queue) <= message.getQueueOffset()
                && System.nanoTime() - start < MAX_INDEX_WAIT_NANOS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        return store.getCommitLogOffsetInQueue(topic, queue, message.getQueueOffset()) == offset
                ? message
                : null;
    }

    private long maxOffset(String topic, int queue) {
        try {
            return store.getMaxOffsetInQueue(topic, queue);
        } catch (Exception e) {
            // RocketMQ 5.3.0 lacks the class of this exception.
            throw new IllegalStateException(e);
        }
    }
}
