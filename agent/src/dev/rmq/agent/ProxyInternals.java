package dev.rmq.agent;

import java.lang.reflect.Field;
import java.util.List;

/** Reaches the objects of the proxy in this JVM, which has no extension point for them. */
final class ProxyInternals {
    private static final String PROXY_PACKAGE = "org.apache.rocketmq.proxy.";

    private ProxyInternals() {}

    /** Returns the proxy's MessagingProcessor. The proxy must have started. */
    static Object messagingProcessor() throws ReflectiveOperationException {
        Object services = field(load("ProxyStartup"), "PROXY_START_AND_SHUTDOWN").get(null);
        Class<?> type = load("processor.MessagingProcessor");
        for (Object service : (List<?>) read(services, "startAndShutdownList")) {
            if (type.isInstance(service)) {
                return service;
            }
        }
        throw new ClassNotFoundException("the proxy has no MessagingProcessor");
    }

    static Object read(Object owner, String name) throws ReflectiveOperationException {
        return field(owner.getClass(), name).get(owner);
    }

    static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(owner.getName() + "." + name);
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(PROXY_PACKAGE + name, true, ClassLoader.getSystemClassLoader());
    }
}
