package dev.rmq.proxy;

import apache.rocketmq.v2.ChangeInvisibleDurationRequest;
import apache.rocketmq.v2.Code;

import org.apache.rocketmq.proxy.grpc.v2.common.GrpcProxyException;

import java.util.concurrent.CompletableFuture;

/**
 * Tells a gRPC consumer that an empty receipt handle is invalid.
 *
 * <p>The Python client clears a message's handle when the proxy fails to schedule its retry. A
 * stock proxy answers each further attempt with an internal error, so the consumer thread never
 * gives up. After this answer it does, and the message returns after its invisible time.
 */
final class LostReceipts {
    private LostReceipts() {}

    static void install(ProxyParts proxy) {
        GrpcRequests.filter((context, request) -> {
            if (!(request instanceof ChangeInvisibleDurationRequest)
                    || !((ChangeInvisibleDurationRequest) request).getReceiptHandle().isEmpty()) {
                return null;
            }
            CompletableFuture<Object> response = new CompletableFuture<>();
            response.completeExceptionally(
                    new GrpcProxyException(
                            Code.INVALID_RECEIPT_HANDLE, "the receipt handle is empty"));
            return response;
        });
    }
}
