package dev.rmq.broker.retention;

import dev.rmq.broker.BrokerRepairs;
import dev.rmq.broker.Queues;
import dev.rmq.install.Internals;

import io.netty.channel.Channel;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ConsumerGroupInfo;
import org.apache.rocketmq.broker.filter.ConsumerFilterManager;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.GetMessageStatus;
import org.apache.rocketmq.store.MessageFilter;
import org.apache.rocketmq.store.MessageStore;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Links only to methods that have the same signature in RocketMQ 4.9 and 5. */
final class RocketMqBroker implements Broker {
    private static final String GROUP = "remoting.protocol.subscription.SubscriptionGroupConfig#";

    private static final String EXPRESSION =
            "remoting.protocol.heartbeat.SubscriptionData#getSubString(0)";

    private final BrokerController broker;
    private final MessageStore store;

    RocketMqBroker(BrokerController broker) {
        this.broker = broker;
        store = broker.getMessageStore();
    }

    @Override
    public Map<String, Integer> topics() {
        Map<String, Integer> topics = new HashMap<>();
        for (TopicConfig topic : broker.getTopicConfigManager().getTopicConfigTable().values()) {
            topics.put(
                    topic.getTopicName(),
                    Math.max(topic.getReadQueueNums(), topic.getWriteQueueNums()));
        }
        return topics;
    }

    @Override
    public Map<String, Map<Integer, Long>> offsets() {
        Map<String, Map<Integer, Long>> copy = new HashMap<>();
        broker.getConsumerOffsetManager()
                .getOffsetTable()
                .forEach((key, queues) -> copy.put(key, new HashMap<>(queues)));
        return copy;
    }

    @Override
    public void startAt(String group, String topic, int queue, long offset) {
        createGroup(group);
        if (broker.getConsumerOffsetManager().queryOffset(group, topic, queue) < 0) {
            advance(group, topic, queue, offset);
        }
    }

    @Override
    public void advance(String group, String topic, int queue, long offset) {
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        if (offsets.queryOffset(group, topic, queue) < offset) {
            offsets.commitOffset("rmq-agent", group, topic, queue, offset);
        }
    }

    @Override
    public Set<String> groups() {
        return new HashSet<>(
                broker.getSubscriptionGroupManager().getSubscriptionGroupTable().keySet());
    }

    @Override
    public boolean hasGroup(String group) {
        return broker.getSubscriptionGroupManager().getSubscriptionGroupTable().containsKey(group);
    }

    @Override
    public synchronized void createGroup(String group) {
        if (!hasGroup(group)) {
            Object config = Internals.call(null, GROUP + "<init>(0)");
            Internals.call(config, GROUP + "setGroupName(1)", group);
            Internals.call(
                    broker.getSubscriptionGroupManager(),
                    "broker.subscription.SubscriptionGroupManager#updateSubscriptionGroupConfig(1)",
                    config);
        }
    }

    /** The queues stay, as they do on replicas, so a group that returns gets equal offsets. */
    @Override
    public void removeGroup(String group) {
        for (String topic : topics().keySet()) {
            if (topic.equals(Readers.RETRY + group)
                    || topic.equals(Readers.DEAD_LETTERS + group)
                    || topic.startsWith(Readers.RETRY + group + "+")) {
                broker.getTopicConfigManager().deleteTopicConfig(topic);
            }
        }
        broker.getConsumerOffsetManager().removeOffset(group);
        broker.getSubscriptionGroupManager().deleteSubscriptionGroupConfig(group);
    }

    @Override
    public String popRetryTopic(String group, String topic) {
        String isUnique = BrokerRepairs.settings(broker).getProperty("enableRetryTopicV2");
        return Readers.RETRY + group + (Boolean.parseBoolean(isUnique) ? "+" : "_") + topic;
    }

    @Override
    public void createRetryTopic(String group, String topic) {
        if (broker.getTopicConfigManager().selectTopicConfig(topic) == null) {
            startAt(group, topic, 0, 0);
            int permission = PermName.PERM_READ | PermName.PERM_WRITE;
            broker.getTopicConfigManager()
                    .updateTopicConfig(new TopicConfig(topic, 1, 1, permission));
        }
    }

    @Override
    public Set<String> subscriptions(String group) {
        ConsumerGroupInfo info = broker.getConsumerManager().getConsumerGroupInfo(group);
        return info == null ? Collections.emptySet() : info.getSubscribeTopics();
    }

    @Override
    public Set<String> addresses(String group) {
        Set<String> addresses = new HashSet<>();
        ConsumerGroupInfo info = broker.getConsumerManager().getConsumerGroupInfo(group);
        if (info != null) {
            for (Channel channel : info.getAllChannel()) {
                addresses.add(RemotingHelper.parseChannelRemoteAddr(channel));
            }
        }
        return addresses;
    }

    @Override
    public long skipFiltered(String group, String topic, int queue, long offset) {
        Object subscription =
                Internals.call(
                        broker.getConsumerManager(),
                        "broker.client.ConsumerManager#findSubscriptionData(2)",
                        group,
                        topic);
        if (subscription == null || "*".equals(Internals.call(subscription, EXPRESSION))) {
            return offset;
        }
        ConsumerFilterManager filters = broker.getConsumerFilterManager();
        Object filter =
                Internals.call(
                        null,
                        "broker.filter.ExpressionMessageFilter#<init>(3)",
                        subscription,
                        filters.get(topic, group),
                        filters);
        GetMessageResult result =
                store.getMessage(group, topic, queue, offset, 1, (MessageFilter) filter);
        if (result == null) {
            return offset;
        }
        result.release();
        if (result.getStatus() == GetMessageStatus.FOUND) {
            return result.getNextBeginOffset() - 1;
        }
        boolean hasSkipped = result.getStatus() == GetMessageStatus.NO_MATCHED_MESSAGE;
        return hasSkipped ? result.getNextBeginOffset() : offset;
    }

    @Override
    public long minOffset(String topic, int queue) {
        return store.getMinOffsetInQueue(topic, queue);
    }

    @Override
    public long maxOffset(String topic, int queue) {
        return Queues.maxOffset(store, topic, queue);
    }

    @Override
    public long position(String topic, int queue, long offset) {
        return store.getCommitLogOffsetInQueue(topic, queue, offset);
    }

    @Override
    public long logStart() {
        return Math.max(0, store.getMinPhyOffset());
    }

    @Override
    public long logEnd() {
        return store.getMaxPhyOffset();
    }
}
