package dev.rmq.proxy;

import dev.rmq.install.Internals;

import org.apache.rocketmq.proxy.processor.MessagingProcessor;

import java.util.List;

/** The objects of the running proxy, which has no extension point for them. */
final class ProxyParts {
    MessagingProcessor processor() {
        return service(MessagingProcessor.class);
    }

    static <T> T service(Class<T> type) {
        List<?> services =
                Internals.read(
                        Internals.read(null, "proxy.ProxyStartup#PROXY_START_AND_SHUTDOWN"),
                        "common.utils.AbstractStartAndShutdown#startAndShutdownList");
        for (Object service : services) {
            if (type.isInstance(service)) {
                return type.cast(service);
            }
        }
        throw new IllegalStateException("the proxy has no " + type.getSimpleName());
    }
}
