package dev.rmq.agent;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;

/**
 * Tells a gRPC consumer that an empty receipt handle is invalid.
 *
 * <p>The Python client clears a message's handle when the proxy fails to schedule its retry. A
 * stock proxy answers each further attempt with an internal error, so the consumer thread never
 * gives up. After this answer it does, and the message returns after its invisible time.
 */
final class LostReceipts implements InvocationHandler {
    private final Object stock;
    private final Object invalidHandle;
    private final Constructor<?> error;

    private LostReceipts(Object stock) throws ReflectiveOperationException {
        this.stock = stock;
        Class<?> code = ProxyInternals.protocolClass("Code");
        invalidHandle = code.getField("INVALID_RECEIPT_HANDLE").get(null);
        error =
                ProxyInternals.load("grpc.v2.common.GrpcProxyException")
                        .getConstructor(code, String.class);
    }

    static void install() throws ReflectiveOperationException {
        GrpcRequests requests = new GrpcRequests();
        requests.wrap(new LostReceipts(requests.receiver()));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("changeInvisibleDuration")
                && "".equals(ProxyInternals.call(arguments[1], "getReceiptHandle"))) {
            CompletableFuture<Object> response = new CompletableFuture<>();
            response.completeExceptionally(
                    (Throwable) error.newInstance(invalidHandle, "the receipt handle is empty"));
            return response;
        }
        return ProxyInternals.passOn(stock, method, arguments);
    }
}
