package dev.rmq.broker.retention;

import dev.rmq.agent.Background;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.config.BrokerRole;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Moves the retries of POP consumers from {@code %RETRY%group_topic}, a name that several groups
 * can share, to {@code %RETRY%group+topic}. Consumers no longer read the old topics.
 */
@Since("5.2.0")
public final class OldRetries {
    private static final long ROUND_MS = 3000;

    /** At most this many retries of a queue are repeated after a failover. */
    private static final int BATCH = 1000;

    private final BrokerController controller;
    private final Broker broker;
    private final LogFiles log;

    private OldRetries(BrokerController controller) {
        this.controller = controller;
        broker = new RocketMqBroker(controller);
        log = new LogFiles(controller);
    }

    /** Starts moving, if the broker uses only the new names. */
    static void install(BrokerController controller) {
        BrokerConfig config = controller.getBrokerConfig();
        if (config.isEnableRetryTopicV2() && !config.isRetrieveMessageFromPopRetryTopicV1()) {
            Background.repeat("rmq-retries", ROUND_MS, new OldRetries(controller)::round);
        }
    }

    /** A retry names its group only from RocketMQ 5.4.0. A remoting retry names its topic. */
    static boolean belongsTo(MessageExt retry, String group, String topic) {
        String origin = retry.getProperty(MessageConst.PROPERTY_RETRY_TOPIC);
        String owner = retry.getProperty("ORIGIN_GROUP");
        return owner != null ? owner.equals(group) : origin == null || origin.equals(topic);
    }

    private void round() throws IOException {
        if (!isMaster()) {
            return;
        }
        Set<String> orphans = new HashSet<>();
        for (String topic : log.queues.keySet()) {
            if (topic.startsWith(Readers.RETRY)
                    && !exists(topic)
                    && broker.firstPosition(topic, 0, 0) != Hold.NOTHING) {
                orphans.add(topic);
            }
        }
        for (Map.Entry<String, ? extends Map<Integer, Long>> entry :
                controller.getConsumerOffsetManager().getOffsetTable().entrySet()) {
            String key = entry.getKey();
            if (!orphans.isEmpty()) {
                adopt(orphans, Readers.group(key), Readers.topic(key));
            }
            if (key.startsWith(Readers.RETRY + Readers.group(key) + "_")
                    && broker.hasGroup(Readers.group(key))) {
                for (Map.Entry<Integer, Long> queue : entry.getValue().entrySet()) {
                    move(Readers.group(key), Readers.topic(key), queue.getKey(), queue.getValue());
                }
            }
        }
    }

    /** A master can fail after a group's first retry is replicated, but before its topic is. */
    private void adopt(Set<String> orphans, String group, String topic) {
        for (String separator : Readers.RETRY_SEPARATORS) {
            String retries = Readers.RETRY + group + separator + topic;
            if (orphans.contains(retries) && exists(topic) && broker.hasGroup(group)) {
                broker.createRetryTopic(group, retries);
            }
        }
    }

    private boolean exists(String topic) {
        return controller.getTopicConfigManager().selectTopicConfig(topic) != null;
    }

    private void move(String group, String source, int queue, long from) throws IOException {
        String topic = Readers.origin(group, source);
        String target = Readers.RETRY + group + "+" + topic;
        long end = broker.maxOffset(source, queue);
        if (!exists(topic)) {
            return;
        }
        broker.createRetryTopic(group, target);

        long epoch = log.epoch();
        for (long offset = broker.firstStored(source, queue, from); offset < end; ) {
            for (long last = Math.min(end, offset + BATCH); offset < last; offset++) {
                MessageExt retry = log.read(broker.position(source, queue, offset));
                if (belongsTo(retry, group, topic)) {
                    log.copy(retry, target, 0);
                }
            }
            if (!log.settle() || !isMaster() || log.epoch() != epoch) {
                return;
            }
            log.flush();
            broker.advance(group, source, queue, offset);
        }
    }

    private boolean isMaster() {
        return controller.getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE;
    }
}
