package dev.rmq.acl;

import io.netty.channel.ChannelHandlerContext;

import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Validate;
import org.apache.rocketmq.auth.authorization.context.DefaultAuthorizationContext;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.action.Action;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.resource.ResourceType;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.remoting.protocol.NamespaceUtil;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.BatchAck;
import org.apache.rocketmq.remoting.protocol.body.BatchAckMessageRequestBody;
import org.apache.rocketmq.remoting.protocol.body.CheckClientRequestBody;
import org.apache.rocketmq.remoting.protocol.body.QueryAssignmentRequestBody;
import org.apache.rocketmq.remoting.protocol.heartbeat.HeartbeatData;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The checks that RocketMQ omits for one request of the remoting protocol. */
final class RemotingRules {
    /**
     * A proxy forwards requests as the administrator. In these fields, it tells the broker whose
     * retry it forwards. The broker accepts them only from an administrator.
     */
    private static final String FORWARDED_USER = "rmqUser";

    private static final String FORWARDED_PEER = "rmqPeer";

    private final ChannelHandlerContext channel;
    private final RemotingCommand request;
    private final Checks checks;

    RemotingRules(ChannelHandlerContext channel, RemotingCommand request, Checks checks) {
        this.channel = channel;
        this.request = request;
        this.checks = checks;
    }

    List<DefaultAuthorizationContext> apply() throws ReflectiveOperationException {
        addClientChecks();
        if (checks.list().isEmpty() && !needsNoPermission()) {
            addAdministrationCheck();
        }
        if (isForStatistics()) {
            // A monitor has only List, because Get also allows reading messages and users.
            checks.acceptListForGet();
        }
        if (checks.hasAdditions()) {
            identifyCaller(checks);
        }
        return checks.list();
    }

    /** Returns the producer groups of a heartbeat. */
    Set<String> producerGroups() {
        Set<String> groups = new HashSet<>();
        body(HeartbeatData.class).getProducerDataSet().forEach(it -> groups.add(it.getGroupName()));
        return groups;
    }

    void identifyCaller(Checks unassigned) {
        identify(unassigned, field("AccessKey"), peer());
    }

    private void addClientChecks() throws ReflectiveOperationException {
        String topic = field("topic");
        String group = field("consumerGroup");
        switch (request.getCode()) {
            case RequestCode.SEND_MESSAGE:
                checkRetrySend(topic);
                break;
            case RequestCode.SEND_MESSAGE_V2:
            case RequestCode.SEND_BATCH_MESSAGE:
                checkRetrySend(field("b"));
                break;
            case RequestCode.SEND_REPLY_MESSAGE:
                checks.topic(topic, Action.PUB);
                break;
            case RequestCode.SEND_REPLY_MESSAGE_V2:
                checks.topic(field("b"), Action.PUB);
                break;
            case RequestCode.PULL_MESSAGE:
            case RequestCode.LITE_PULL_MESSAGE:
                checkConsumer(topic, group);
                if (NamespaceUtil.isRetryTopic(topic)
                        && !topic.equals(MixAll.getRetryTopic(group))) {
                    checks.administrator();
                }
                break;
            case RequestCode.POP_MESSAGE:
            case RequestCode.ACK_MESSAGE:
            case RequestCode.CHANGE_MESSAGE_INVISIBLETIME:
                checkConsumer(topic, group);
                break;
            case RequestCode.BATCH_ACK_MESSAGE:
                for (BatchAck ack : body(BatchAckMessageRequestBody.class).getAcks()) {
                    checks.subscription(ack.getTopic(), ack.getConsumerGroup());
                }
                break;
            case RequestCode.QUERY_ASSIGNMENT:
                QueryAssignmentRequestBody assignment = body(QueryAssignmentRequestBody.class);
                checks.subscription(assignment.getTopic(), assignment.getConsumerGroup());
                break;
            case RequestCode.CHECK_CLIENT_CONFIG:
                CheckClientRequestBody filter = body(CheckClientRequestBody.class);
                checks.subscription(filter.getSubscriptionData().getTopic(), filter.getGroup());
                break;
            case RequestCode.SEARCH_OFFSET_BY_TIMESTAMP:
            case RequestCode.GET_MAX_OFFSET:
            case RequestCode.GET_MIN_OFFSET:
                // The allowlist skips the check below, so only an exception can deny these.
                Validate.notBlank(topic);
                if (checks.list().isEmpty()) {
                    checks.read(topic);
                }
                break;
            case RequestCode.CONSUMER_SEND_MSG_BACK:
                checkRetry();
                break;
            case RequestCode.END_TRANSACTION:
                checkTransaction();
                break;
            case RequestCode.VIEW_MESSAGE_BY_ID:
            case RequestCode.CONSUME_MESSAGE_DIRECTLY:
            case RequestCode.GET_BROKER_CONFIG:
            case RequestCode.AUTH_GET_USER:
            case RequestCode.AUTH_LIST_USER:
                // The first two read any commit log offset. The others return passwords.
                checks.administrator();
                break;
            default:
                break;
        }
    }

    /** Monitoring requests need the same permissions as on RocketMQ 5.5.1. */
    private void addAdministrationCheck() {
        switch (request.getCode()) {
            case RequestCode.GET_BROKER_RUNTIME_INFO:
            case RequestCode.GET_ALL_CONSUMER_OFFSET:
            case RequestCode.GET_BROKER_HA_STATUS:
                checks.cluster(Action.GET);
                break;
            case RequestCode.GET_ALL_TOPIC_CONFIG:
                checks.listAll(ResourceType.TOPIC);
                break;
            case RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG:
                checks.listAll(ResourceType.GROUP);
                break;
            default:
                checks.administrator();
        }
    }

    private boolean isForStatistics() {
        switch (request.getCode()) {
            case RequestCode.GET_BROKER_RUNTIME_INFO:
            case RequestCode.GET_EARLIEST_MSG_STORETIME:
            case RequestCode.GET_ALL_CONSUMER_OFFSET:
            case RequestCode.GET_TOPIC_STATS_INFO:
            case RequestCode.GET_CONSUMER_CONNECTION_LIST:
            case RequestCode.GET_PRODUCER_CONNECTION_LIST:
            case RequestCode.GET_CONSUME_STATS:
            case RequestCode.QUERY_TOPIC_CONSUME_BY_WHO:
            case RequestCode.QUERY_CONSUME_TIME_SPAN:
            case RequestCode.VIEW_BROKER_STATS_DATA:
            case RequestCode.GET_BROKER_CONSUME_STATS:
            case RequestCode.GET_ALL_PRODUCER_INFO:
            case RequestCode.QUERY_TOPICS_BY_CONSUMER:
            case RequestCode.GET_TOPIC_CONFIG:
            case RequestCode.GET_BROKER_HA_STATUS:
                return true;
            default:
                return false;
        }
    }

    /** Returns true for a producer's requests that name no topic. */
    private boolean needsNoPermission() {
        switch (request.getCode()) {
            case RequestCode.HEART_BEAT:
                return !producerGroups().isEmpty();
            case RequestCode.UNREGISTER_CLIENT:
                return StringUtils.isNotBlank(field("producerGroup"));
            default:
                // Only on a proxy, which looks the transaction up in its own records.
                return request.getCode() == RequestCode.END_TRANSACTION;
        }
    }

    /** RocketMQ checks lite pulls nowhere, and POP requests only on brokers. */
    private void checkConsumer(String topic, String group) {
        if (checks.list().isEmpty()) {
            checks.read(topic);
            checks.group(group, Action.SUB);
        }
    }

    /**
     * RocketMQ 5.3 checks the group that the sender names, not the retry topic's group. An orderly
     * consumer names CLIENT_INNER_PRODUCER, so that check is replaced.
     */
    private void checkRetrySend(String topic) {
        if (NamespaceUtil.isRetryTopic(topic)) {
            checks.clear();
            checks.group(topic, Action.SUB);
        }
    }

    /** A retry copies the message at any offset to the caller's retry topic, so it is a read. */
    private void checkRetry() throws ReflectiveOperationException {
        StoredMessages store = StoredMessages.behind(channel);
        if (store == null) {
            request.addExtField(FORWARDED_USER, field("AccessKey"));
            request.addExtField(FORWARDED_PEER, peer());
            return;
        }
        MessageExt message = store.at(Long.parseLong(field("offset")));
        checks.read(message == null ? null : message.getTopic());
        if (field(FORWARDED_USER) != null) {
            identify(checks, field(FORWARDED_USER), field(FORWARDED_PEER));
            checks.administrator();
        } else if ("-1".equals(field("delayLevel")) && "0".equals(field("maxReconsumeTimes"))) {
            // A gRPC client's dead letter, which a proxy sends as the administrator. The proxy has
            // checked the topic in the request, but not the offset in the client's receipt.
            Validate.isTrue(message != null && isFrom(message, field("originTopic")));
        }
    }

    /** The old name of a POP retry topic can be that of another group's remoting retries. */
    private boolean isFrom(MessageExt message, String topic) {
        String stored = message.getTopic();
        String retried = message.getProperty(MessageConst.PROPERTY_RETRY_TOPIC);
        boolean isForeign =
                NamespaceUtil.isRetryTopic(stored) && retried != null && !stored.endsWith(retried);
        return stored.equals(topic) && !isForeign
                || stored.equals(MixAll.getRetryTopic(field("group")));
    }

    /** A commit writes to the topic that the stored message names, whatever the request says. */
    private void checkTransaction() throws ReflectiveOperationException {
        StoredMessages store = StoredMessages.behind(channel);
        if (store != null) {
            MessageExt half = store.at(Long.parseLong(field("commitLogOffset")));
            if (half != null && half.getTopic().equals(field("topic"))) {
                // A response to a transaction check names the internal topic of half messages.
                checks.clear();
            }
            checks.topic(
                    half == null ? null : half.getProperty(MessageConst.PROPERTY_REAL_TOPIC),
                    Action.PUB);
        }
    }

    private void identify(Checks unassigned, String user, String peer) {
        unassigned.identify(
                user, peer, channel.channel().id().asLongText(), String.valueOf(request.getCode()));
    }

    private String peer() {
        return RemotingHelper.parseChannelRemoteAddr(channel.channel());
    }

    private String field(String name) {
        return request.getExtFields() == null ? null : request.getExtFields().get(name);
    }

    private <T> T body(Class<T> type) {
        return RemotingSerializable.decode(request.getBody(), type);
    }
}
