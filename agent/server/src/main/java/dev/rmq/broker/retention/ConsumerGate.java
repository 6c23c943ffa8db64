package dev.rmq.broker.retention;

import dev.rmq.agent.json.Json;
import dev.rmq.install.Version;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.util.Map;

/** Watches the requests of consumers, creates their groups, and holds back their deliveries. */
final class ConsumerGate {
    /** The batch deletion of RocketMQ 5.5.1. */
    private static final int DELETE_GROUPS = 5003;

    private final Retention retention;
    private final Processors processors;
    private final Broker broker;
    private final Activity activity;
    private final Groups groups;
    private final Admission admission;

    ConsumerGate(Retention retention, Processors processors) {
        this.retention = retention;
        this.processors = processors;
        broker = retention.parts.broker;
        activity = retention.parts.activity;
        groups = retention.parts.groups;
        admission = retention.parts.admission;
    }

    void install() {
        processors.add(this::onHeartbeat, RequestCode.HEART_BEAT);
        onMaster(this::onPull, RequestCode.PULL_MESSAGE, RequestCode.LITE_PULL_MESSAGE);
        onMaster(this::onPop, RequestCode.POP_MESSAGE);
        onMaster(
                this::onProgress,
                RequestCode.UPDATE_CONSUMER_OFFSET,
                RequestCode.ACK_MESSAGE,
                RequestCode.CHANGE_MESSAGE_INVISIBLETIME);
        onMaster(this::onAcknowledgements, RequestCode.BATCH_ACK_MESSAGE);
        onMaster(this::onLookup, RequestCode.GET_SUBSCRIPTIONGROUP_CONFIG);
        onMaster(this::onDeletion, RequestCode.DELETE_SUBSCRIPTIONGROUP);
        if (Version.RUNNING.isAtLeast("5.5.1")) {
            onMaster(this::onDeletion, DELETE_GROUPS);
        }
    }

    private void onMaster(Processors.Check check, int... codes) {
        processors.add(
                (context, request) -> retention.isMaster() ? check.before(context, request) : null,
                codes);
    }

    static String field(RemotingCommand request, String name) {
        Map<String, String> fields = request.getExtFields();
        String value = fields == null ? null : fields.get(name);
        return value == null ? "" : value;
    }

    /** Leaves a malformed body to RocketMQ, whose parser accepts more. */
    private static Json body(RemotingCommand request) {
        try {
            return Json.parse(request.getBody() == null ? new byte[0] : request.getBody());
        } catch (IllegalArgumentException e) {
            return Json.parse("null");
        }
    }

    /** The C++ client sends the ordinal. */
    static boolean isBroadcast(Json consumer) {
        String model = consumer.get("messageModel").text("");
        return model.equalsIgnoreCase("BROADCASTING") || model.equals("0");
    }

    /** Returns true if the group exists now. RocketMQ rejects or ignores the request otherwise. */
    private boolean admit(String group) {
        boolean exists = groups.admit(group);
        if (!exists && !retention.controller.getBrokerConfig().isAutoCreateSubscriptionGroup()) {
            groups.onRejected(group);
        }
        return exists;
    }

    /** A replica listens too, so that it knows the broadcast consumers once it is elected. */
    private RemotingCommand onHeartbeat(ChannelHandlerContext context, RemotingCommand request) {
        String address = RemotingHelper.parseChannelRemoteAddr(context.channel());
        for (Json consumer : body(request).get("consumerDataSet").items()) {
            String group = consumer.get("groupName").text("");
            activity.onHeartbeat(group, address, isBroadcast(consumer));
            if (retention.isMaster()) {
                admit(group);
            }
        }
        return null;
    }

    private RemotingCommand onPull(ChannelHandlerContext context, RemotingCommand request) {
        String group = field(request, "consumerGroup");
        String topic = field(request, "topic");
        int queue = Integer.parseInt(field(request, "queueId"));
        long offset = Long.parseLong(field(request, "queueOffset"));
        String address = RemotingHelper.parseChannelRemoteAddr(context.channel());
        if (!admit(group)
                || !activity.onPull(topic, group, address, queue, offset)
                || admission.admitsPull(topic, group, queue, offset)) {
            return null;
        }
        RemotingCommand response =
                RemotingCommand.createResponseCommand(ResponseCode.PULL_NOT_FOUND, null);
        response.addExtField("suggestWhichBrokerId", "0");
        response.addExtField("nextBeginOffset", String.valueOf(offset));
        response.addExtField("minOffset", String.valueOf(broker.minOffset(topic, queue)));
        response.addExtField("maxOffset", String.valueOf(broker.maxOffset(topic, queue)));
        return processors.defer(context, request, response);
    }

    private RemotingCommand onPop(ChannelHandlerContext context, RemotingCommand request) {
        String group = field(request, "consumerGroup");
        String topic = field(request, "topic");
        if (!admit(group)) {
            return null;
        }
        activity.onPop(topic, group, Boolean.parseBoolean(field(request, "order")));
        int allowance = admission.popAllowance(topic, group);
        if (allowance == 0) {
            RemotingCommand empty =
                    RemotingCommand.createResponseCommand(ResponseCode.POLLING_TIMEOUT, null);
            return processors.defer(context, request, empty);
        }
        if (allowance == 1) {
            request.addExtField("maxMsgNums", "1");
        }
        return null;
    }

    private RemotingCommand onProgress(ChannelHandlerContext context, RemotingCommand request) {
        String group = field(request, "consumerGroup");
        String topic = Readers.origin(group, field(request, "topic"));
        if (!groups.admit(group)) {
            return null;
        }
        activity.onRequest(topic, group);
        if (admission.isPaced() && request.getCode() == RequestCode.ACK_MESSAGE) {
            admission.pacer.onAcknowledged(topic + "@" + group);
        } else if (admission.isPaced() && request.getCode() != RequestCode.UPDATE_CONSUMER_OFFSET) {
            admission.pacer.onFailure(topic + "@" + group);
        }
        return null;
    }

    private RemotingCommand onAcknowledgements(
            ChannelHandlerContext context, RemotingCommand request) {
        if (admission.isPaced()) {
            for (Json item : body(request).get("acks").items()) {
                String group = item.get("c").text("");
                String topic = Readers.origin(group, item.get("t").text(""));
                admission.pacer.onAcknowledged(topic + "@" + group);
            }
        }
        return null;
    }

    /** A proxy asks for a group's settings before its first poll. So do tools, for any name. */
    private RemotingCommand onLookup(ChannelHandlerContext context, RemotingCommand request) {
        groups.admit(field(request, "group"));
        return null;
    }

    private RemotingCommand onDeletion(ChannelHandlerContext context, RemotingCommand request) {
        if (request.getCode() != DELETE_GROUPS) {
            onDeleted(field(request, "groupName"));
        } else {
            body(request).get("groupNameList").items().forEach(name -> onDeleted(name.text("")));
        }
        return null;
    }

    private void onDeleted(String group) {
        groups.onDeleted(group);
        Cleaner cleaner = retention.cleaner;
        if (cleaner != null) {
            cleaner.readers.onDeleted(group);
        }
    }
}
