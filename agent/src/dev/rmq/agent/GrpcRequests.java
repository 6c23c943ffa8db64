package dev.rmq.agent;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;

/** The field that holds the receiver of a proxy's gRPC requests, after their ACL check. */
final class GrpcRequests {
    private final Object application;
    private final Field field;

    GrpcRequests() throws ReflectiveOperationException {
        application = ProxyInternals.service("grpc.v2.GrpcMessagingApplication");
        field = findField(application.getClass());
    }

    Object receiver() throws IllegalAccessException {
        return field.get(application);
    }

    void wrap(InvocationHandler handler) throws IllegalAccessException {
        ProxyInternals.wrap(application, field, handler);
    }

    private static Field findField(Class<?> owner) throws NoSuchFieldException {
        try {
            return ProxyInternals.field(owner, "grpcMessagingActivity");
        } catch (NoSuchFieldException e) {
            // RocketMQ 5.3 has this spelling.
            return ProxyInternals.field(owner, "grpcMessingActivity");
        }
    }
}
