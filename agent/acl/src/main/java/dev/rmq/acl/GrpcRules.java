package dev.rmq.acl;

import apache.rocketmq.v2.ClientType;
import apache.rocketmq.v2.HeartbeatRequest;
import apache.rocketmq.v2.NotifyClientTerminationRequest;
import apache.rocketmq.v2.Resource;
import apache.rocketmq.v2.TelemetryCommand;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.GeneratedMessageV3;

import io.grpc.Metadata;

import org.apache.rocketmq.auth.authentication.builder.DefaultAuthenticationContextBuilder;
import org.apache.rocketmq.auth.authentication.model.User;
import org.apache.rocketmq.auth.authorization.context.DefaultAuthorizationContext;
import org.apache.rocketmq.common.action.Action;
import org.apache.rocketmq.common.constant.GrpcConstants;

import java.util.List;

/** The checks that RocketMQ omits for gRPC requests. */
final class GrpcRules {
    private GrpcRules() {}

    static List<DefaultAuthorizationContext> apply(
            Metadata headers, GeneratedMessageV3 request, Checks checks) {
        String group = resourceName(request, "group");
        if (group != null && !group.isEmpty()) {
            checks.group(group, Action.SUB);
            String topic = resourceName(request, "topic");
            if (topic != null) {
                checks.topic(topic, Action.SUB);
            }
        }
        if (checks.list().isEmpty() && !needsNoPermission(request)) {
            checks.administrator();
        }
        // RocketMQ takes the user from a header that a client can set. Only the signer counts here.
        String signer =
                new DefaultAuthenticationContextBuilder().build(headers, request).getUsername();
        checks.identify(
                signer,
                headers.get(GrpcConstants.REMOTE_ADDRESS),
                headers.get(GrpcConstants.CHANNEL_ID),
                request.getDescriptorForType().getFullName());
        for (DefaultAuthorizationContext check : checks.list()) {
            check.setSubject(User.of(signer));
        }
        return checks.list();
    }

    /** Returns null if this type of request has no such field. */
    private static String resourceName(GeneratedMessageV3 request, String name) {
        FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
        Object value = field == null ? null : request.getField(field);
        return value instanceof Resource ? ((Resource) value).getName() : null;
    }

    /** Returns true for the requests with which a producer maintains its session. */
    private static boolean needsNoPermission(GeneratedMessageV3 request) {
        if (request instanceof HeartbeatRequest) {
            ClientType type = ((HeartbeatRequest) request).getClientType();
            return type == ClientType.PRODUCER || type == ClientType.CLIENT_TYPE_UNSPECIFIED;
        }
        if (request instanceof TelemetryCommand) {
            TelemetryCommand command = (TelemetryCommand) request;
            return command.hasSettings()
                    || command.hasThreadStackTrace()
                    || command.hasVerifyMessageResult();
        }
        return request instanceof NotifyClientTerminationRequest;
    }
}
