package dev.rmq.acl;

import io.netty.channel.ChannelHandlerContext;

import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.SendMessageProcessor;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.store.MessageStore;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Read-only access to a broker's store, for requests that name a message by its offset. */
final class StoredMessages {
    /** A producer can commit a transaction before the broker has indexed its half message. */
    private static final long MAX_INDEX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final MessageStore store;

    private StoredMessages(MessageStore store) {
        this.store = store;
    }

    /**
     * Returns the store of the server that accepted a connection, or null on a proxy. RocketMQ
     * gives a provider no reference to its broker, so this reads two non-public fields.
     */
    static StoredMessages behind(ChannelHandlerContext channel) throws IllegalAccessException {
        RemotingServer server =
                (RemotingServer) FieldUtils.readField(channel.handler(), "this$0", true);
        Object processor = server.getProcessorPair(RequestCode.SEND_MESSAGE).getObject1();
        if (!(processor instanceof SendMessageProcessor)) {
            return null;
        }
        BrokerController broker =
                (BrokerController) FieldUtils.readField(processor, "brokerController", true);
        return new StoredMessages(broker.getMessageStore());
    }

    /**
     * Returns the message that starts at a commit log offset, or null. A message body can imitate a
     * message, so the consume queue must confirm the offset.
     */
    MessageExt at(long offset) {
        MessageExt message = store.lookMessageByOffset(offset);
        if (message == null) {
            return null;
        }
        String topic = message.getTopic();
        int queue = message.getQueueId();
        long start = System.nanoTime();
        while (store.getMaxOffsetInQueue(topic, queue) <= message.getQueueOffset()
                && System.nanoTime() - start < MAX_INDEX_WAIT_NANOS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        return store.getCommitLogOffsetInQueue(topic, queue, message.getQueueOffset()) == offset
                ? message
                : null;
    }
}
