package dev.rmq.broker.retention;

import dev.rmq.agent.EventLoop;
import dev.rmq.agent.json.Json;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** A master's responses to its replicas, to other masters, and to the command {@code release}. */
final class Requests implements NettyRequestProcessor {
    private final Retention retention;

    Requests(Retention retention) {
        this.retention = retention;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request) {
        Map<String, String> fields = request.getExtFields();
        Cleaner cleaner = retention.cleaner;
        String name = retention.controller.getBrokerConfig().getBrokerName();
        if (cleaner == null || !name.equals(fields.getOrDefault("brokerName", name))) {
            return RemotingCommand.createResponseCommand(
                    ResponseCode.SYSTEM_ERROR, "this broker is not the group's master yet");
        }

        Object body;
        switch (fields.get("action")) {
            case "report":
                body = onReport(fields);
                break;
            case "release":
                body = onRelease(cleaner, fields);
                break;
            case "groups":
                body = retention.parts.broker.groups();
                break;
            default:
                body = cleaner.readers.holding;
        }
        RemotingCommand response =
                RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.setBody(Json.write(body).getBytes(StandardCharsets.UTF_8));
        return response;
    }

    private Object onReport(Map<String, String> fields) {
        Disk disk =
                retention.disk.ofReplica(
                        Long.parseLong(fields.get("used")),
                        Math.max(1, Long.parseLong(fields.get("size"))),
                        Long.parseLong(fields.get("start")),
                        Long.parseLong(fields.get("end")));
        String hash = fields.get("releases");
        retention.replicas.onReport(fields.get("replica"), disk, hash, EventLoop.now());

        Map<String, Object> state = new HashMap<>();
        state.put("start", retention.parts.broker.logStart());
        state.put("end", retention.parts.broker.logEnd());
        String releases = retention.parts.releases.save();
        if (!hash.equals(String.valueOf(releases.hashCode()))) {
            state.put("releases", Json.parse(releases));
        }
        return state;
    }

    private Object onRelease(Cleaner cleaner, Map<String, String> fields) {
        Map<String, Object> result = new HashMap<>();
        String group = fields.get("group");
        String topic = fields.get("topic");
        if (Transactions.TOPIC.equals(topic)) {
            Json release = retention.transactions.release(group);
            result.put("released", release == null ? null : Collections.singleton(release));
        } else if (group != null) {
            ReleaseCommand command = new ReleaseCommand(retention.parts, cleaner, group, topic);
            result.put("released", command.released);
            result.put("reading", command.reading);
            result.put("isUnchanged", command.isUnchanged);
        }
        String hash = String.valueOf(retention.parts.releases.save().hashCode());
        result.put("isCopied", retention.replicas.haveReleases(hash, EventLoop.now()));
        return result;
    }
}
