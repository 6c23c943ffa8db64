package dev.rmq.broker.replication;

import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.plugin.PullMessageResultHandler;
import org.apache.rocketmq.broker.processor.DefaultPullMessageResultHandler;
import org.apache.rocketmq.remoting.protocol.header.PullMessageRequestHeader;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.GetMessageStatus;
import org.apache.rocketmq.store.MessageStore;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;

/**
 * Lets a pull wait if its offset is in the master's log, but not yet in the consume queue.
 *
 * <p>A replica can deliver a message before the master has dispatched it, for example to a pull
 * that it held while it was master. RocketMQ rejects the consumer's next offset as illegal. The
 * consumer then commits the end of the queue, and drops the messages that it has not finished.
 */
@Since("5.1.0")
final class EarlyPulls implements InvocationHandler {
    private final MessageStore store;
    private final PullMessageResultHandler stock;

    private EarlyPulls(MessageStore store, PullMessageResultHandler stock) {
        this.store = store;
        this.stock = stock;
    }

    static void install(BrokerController broker) {
        broker.getPullMessageProcessor()
                .setPullMessageResultHandler(
                        wrap(
                                broker.getMessageStore(),
                                new DefaultPullMessageResultHandler(broker)));
    }

    /** The handler's later parameters differ between versions. */
    static PullMessageResultHandler wrap(MessageStore store, PullMessageResultHandler stock) {
        return Internals.implement(PullMessageResultHandler.class, new EarlyPulls(store, stock));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == PullMessageResultHandler.class) {
            GetMessageResult result = (GetMessageResult) arguments[0];
            PullMessageRequestHeader pull = (PullMessageRequestHeader) arguments[2];
            boolean isPastEnd =
                    result.getStatus() == GetMessageStatus.OFFSET_OVERFLOW_BADLY
                            || result.getStatus() == GetMessageStatus.NO_MESSAGE_IN_QUEUE;
            if (isPastEnd
                    && pull.getQueueOffset() > 0
                    && pull.getQueueOffset()
                            <= store.getMaxOffsetInQueue(
                                    pull.getTopic(), pull.getQueueId(), false)) {
                result.setStatus(GetMessageStatus.OFFSET_OVERFLOW_ONE);
                result.setNextBeginOffset(pull.getQueueOffset());
            }
        }
        return Internals.passOn(stock, method, arguments);
    }
}
