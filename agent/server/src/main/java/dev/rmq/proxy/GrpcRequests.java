package dev.rmq.proxy;

import dev.rmq.install.Internals;

import org.apache.rocketmq.proxy.grpc.v2.GrpcMessagingApplication;

/** The receiver of the running proxy's gRPC requests. */
final class GrpcRequests {
    static final String ACTIVITY = "proxy.grpc.v2.AbstractMessagingActivity#";
    static final String RECEIVERS = "proxy.grpc.v2.DefaultGrpcMessagingActivity#";

    /** The settings of the gRPC clients, by client ID. */
    static final String SETTINGS =
            "proxy.grpc.v2.common.GrpcClientSettingsManager#CLIENT_SETTINGS_MAP";

    private static final String RECEIVER =
            "proxy.grpc.v2.GrpcMessagingApplication#grpcMessagingActivity";

    /** Sees a gRPC request after its ACL check. */
    interface Filter {
        /** Returns the result, or null to pass the request on. */
        Object before(Object context, Object request);
    }

    private static final Object APPLICATION = ProxyParts.service(GrpcMessagingApplication.class);

    /** The receiver before any filter. */
    private static final Object STOCK = Internals.read(APPLICATION, RECEIVER);

    private GrpcRequests() {}

    /** Reads a field of the stock receiver. */
    static <T> T part(String target) {
        return Internals.read(STOCK, target);
    }

    /** Puts a filter before all earlier ones. */
    static void filter(Filter filter) {
        Object next = Internals.read(APPLICATION, RECEIVER);
        Internals.intercept(
                APPLICATION,
                RECEIVER,
                (proxy, method, arguments) -> {
                    boolean isRequest = arguments != null && arguments.length > 1;
                    Object result = isRequest ? filter.before(arguments[0], arguments[1]) : null;
                    return result != null ? result : Internals.passOn(next, method, arguments);
                });
    }
}
