package dev.rmq.broker.retention;

import dev.rmq.install.Internals;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DispatchRequest;

/**
 * Recreates a queue on a DLedger follower that has missed messages which the leader has deleted.
 *
 * <p>DLedger replaces such a follower's log, but RocketMQ appends to its old queues. Every later
 * message then has a lower offset than on the leader, and consumers skip messages after a failover.
 */
public final class QueueGaps implements CommitLogDispatcher {
    private final Object store;
    private final Broker broker;

    private QueueGaps(BrokerController controller) {
        store = controller.getMessageStore();
        broker = new RocketMqBroker(controller);
    }

    /** The store must not have started. */
    static void install(BrokerController controller) {
        controller.getMessageStore().getDispatcherList().add(0, new QueueGaps(controller));
    }

    @Override
    public void dispatch(DispatchRequest message) {
        int type = MessageSysFlag.getTransactionValue(message.getSysFlag());
        if (type == MessageSysFlag.TRANSACTION_PREPARED_TYPE
                || type == MessageSysFlag.TRANSACTION_ROLLBACK_TYPE) {
            return;
        }
        String topic = message.getTopic();
        int queue = message.getQueueId();
        long next = broker.maxOffset(topic, queue);
        if (next > 0
                && next < message.getConsumeQueueOffset()
                && broker.position(topic, queue, next - 1) < broker.logStart()) {
            // RocketMQ pads a queue without files up to its first message.
            Object files =
                    Internals.call(
                            store, "store.DefaultMessageStore#findConsumeQueue(2)", topic, queue);
            Internals.call(files, "store.queue.FileQueueLifeCycle#destroy(0)");
        }
    }
}
