package dev.rmq.broker.retention;

import dev.rmq.agent.json.Json;
import dev.rmq.install.Internals;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.SelectMappedBufferResult;

import java.util.Map;

/** Rejects the messages and retries of clients that {@link Admission} does not admit. */
final class SendGate {
    /** Proxies share the heartbeats of their consumers in this topic. */
    private static final String HEARTBEATS = "DefaultHeartBeatSyncerTopic";

    private static final String LOCKS = "broker.client.rebalance.RebalanceLockManager";

    private final Retention retention;
    private final Admission admission;
    private final Processors processors;

    /** The queue locks of ordered consumers, by group. */
    private final Map<?, ?> locks;

    SendGate(Retention retention, Processors processors) {
        this.retention = retention;
        this.processors = processors;
        admission = retention.parts.admission;
        locks =
                Internals.read(
                        retention.controller.getRebalanceLockManager(), LOCKS + "#mqLockTable");
    }

    void install() {
        processors.add(
                this::onSend,
                RequestCode.SEND_MESSAGE,
                RequestCode.SEND_MESSAGE_V2,
                RequestCode.SEND_BATCH_MESSAGE);
        processors.add(this::onRetry, RequestCode.CONSUMER_SEND_MSG_BACK);
    }

    private static String field(RemotingCommand request, String name, String shortName) {
        boolean isShort = request.getCode() != RequestCode.SEND_MESSAGE;
        return ConsumerGate.field(request, isShort ? shortName : name);
    }

    private RemotingCommand onSend(ChannelHandlerContext context, RemotingCommand request) {
        if (!retention.isMaster()) {
            return null;
        }
        String topic = field(request, "topic", "b");
        int size = request.getBody() == null ? 0 : request.getBody().length;
        if (topic.startsWith(Readers.RETRY)) {
            String group = topic.substring(Readers.RETRY.length());
            if (retention.parts.groups.admit(group)
                    && !admission.admitsResend(group, isOrdered(group), size)) {
                return slowed(group);
            }
            return admit();
        }
        if (topic.equals(HEARTBEATS) && admission.isPaced() && size > 0) {
            onProxiedHeartbeat(Json.parse(request.getBody()));
        }
        if (admission.admitsNewMessage()) {
            return null;
        }

        boolean isAdmitted;
        if (topic.equals(HEARTBEATS) || topic.startsWith(Readers.DEAD_LETTERS)) {
            isAdmitted = admission.admitsOwnWrite(false, size);
        } else {
            String address = RemotingHelper.parseChannelRemoteAddr(context.channel());
            String origin = origin(field(request, "properties", "i"));
            isAdmitted = admission.admitsForward(topic, Activity.host(address), origin, size);
        }
        if (!isAdmitted) {
            return RemotingCommand.createResponseCommand(
                    ResponseCode.SERVICE_NOT_AVAILABLE, retention.report.rejection());
        }
        return admit();
    }

    /** RocketMQ keeps the expired locks of a consumer that crashed. */
    private boolean isOrdered(String group) {
        Map<?, ?> queues = (Map<?, ?>) locks.get(group);
        return queues != null
                && queues.values().stream()
                        .anyMatch(lock ->
                                !Internals.<Boolean>call(lock, LOCKS + "$LockEntry#isExpired(0)"));
    }

    private RemotingCommand admit() {
        if (admission.isPaced()) {
            retention.log.allowWrites();
        }
        return null;
    }

    /** A client's ID begins with its host name (gRPC) or its IP address (remoting). */
    private void onProxiedHeartbeat(Json heartbeat) {
        String group = heartbeat.get("group").text("");
        if (heartbeat.get("heartbeatType").text("").equals("REGISTER")) {
            retention.parts.activity.onProxiedHeartbeat(
                    group,
                    heartbeat.get("clientId").text("").replaceFirst("@.*", ""),
                    ConsumerGate.isBroadcast(heartbeat));
        }
    }

    /** Returns the host that a message names. A remoting message ID begins with an IPv4 address. */
    static String origin(String properties) {
        Map<String, String> map = MessageDecoder.string2messageProperties(properties);
        String id = map.getOrDefault("UNIQ_KEY", "");
        if (map.containsKey("__BORNHOST") || !id.matches("[0-9A-F]{32}")) {
            return map.getOrDefault("__BORNHOST", "@");
        }
        return UtilAll.ipToIPv4Str(UtilAll.string2bytes(id.substring(0, 8)));
    }

    private RemotingCommand onRetry(ChannelHandlerContext context, RemotingCommand request) {
        String group = ConsumerGate.field(request, "group");
        if (!retention.isMaster()
                || !retention.parts.groups.admit(group)
                || !admission.isPaced() && admission.admitsNewMessage()) {
            return null;
        }
        long position = Long.parseLong(ConsumerGate.field(request, "offset"));
        SelectMappedBufferResult message =
                retention.controller.getMessageStore().selectOneMessageByOffset(position);
        if (message == null) {
            return null;
        }
        message.release();
        if (!admission.admitsRetry(group, position, message.getSize())) {
            return processors.defer(context, request, slowed(group));
        }
        return admit();
    }

    private static RemotingCommand slowed(String group) {
        return RemotingCommand.createResponseCommand(
                ResponseCode.SERVICE_NOT_AVAILABLE,
                "Retries of consumer group "
                        + group
                        + " are slowed, because unread messages hold more than half of the room."
                        + " Run `rmq status` for the next step.");
    }
}
