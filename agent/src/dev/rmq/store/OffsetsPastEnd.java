package dev.rmq.store;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;

import java.util.Map;

/**
 * Lowers the consumer offsets of a rebuilt store to the ends of their queues.
 *
 * <p>A lagging replica still copies the master's offsets. As the survivor, it would store new
 * messages below them, and consumers would skip those messages.
 */
final class OffsetsPastEnd {
    private OffsetsPastEnd() {}

    /** The store must have dispatched its whole log, and must not accept messages yet. */
    static void lower(BrokerController broker) {
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        int count = 0;
        for (String key : offsets.getOffsetTable().keySet()) {
            String[] topicAndGroup = key.split(ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR, 2);
            String topic = topicAndGroup[0];
            for (Map.Entry<Integer, Long> queue : offsets.getOffsetTable().get(key).entrySet()) {
                long end = broker.getMessageStore().getMaxOffsetInQueue(topic, queue.getKey());
                if (queue.getValue() > end && topicAndGroup.length == 2) {
                    offsets.commitOffset("rebuild", topicAndGroup[1], topic, queue.getKey(), end);
                    count++;
                }
            }
        }

        offsets.persist();
        System.out.println("rmq-agent: consumer offsets lowered after the rebuild: " + count);
    }
}
