package dev.rmq.agent;

import static dev.rmq.agent.ProxyInternals.call;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Limits how often a proxy logs one kind of warning or error.
 *
 * <p>A stock proxy logs each response that is too late, and its threads then wait for the log. That
 * makes further responses late, and clients repeat those requests, so the overload never ends.
 */
final class RepeatedWarnings implements InvocationHandler {
    static final int LINES_PER_INTERVAL = 20;
    private static final int INTERVAL_MS = 10_000;

    /** Messages of one kind have this many characters in common, before their arguments. */
    private static final int KIND_LENGTH = 32;

    /** This warning prints the response, which can contain message bodies. It is only counted. */
    private static final String LATE_RESPONSE = "client has cancelled the request";

    private static final String LOGGING = "org.apache.rocketmq.logging.";

    private final List<Object> appenders = new ArrayList<>();
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    private final Method getLevel;
    private final Method getMessage;

    /** Replaces the appenders of the root logger. */
    RepeatedWarnings() throws ReflectiveOperationException {
        Class<?> event = load("ch.qos.logback.classic.spi.ILoggingEvent");
        getLevel = event.getMethod("getLevel");
        getMessage = event.getMethod("getMessage");

        Method getLogger = load("org.slf4j.LoggerFactory").getMethod("getLogger", String.class);
        Object root = getLogger.invoke(null, "ROOT");
        ((Iterator<?>) call(root, "iteratorForAppenders")).forEachRemaining(appenders::add);

        Class<?>[] types = {load("ch.qos.logback.core.Appender")};
        call(root, "addAppender", Proxy.newProxyInstance(types[0].getClassLoader(), types, this));
        for (Object appender : appenders) {
            call(root, "detachAppender", appender);
        }
    }

    void watch(Pod pod) {
        try {
            while (true) {
                Thread.sleep(INTERVAL_MS);
                endInterval(pod::log);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void endInterval(Consumer<String> log) {
        for (String kind : counts.keySet()) {
            int omitted = counts.remove(kind) - limit(kind);
            if (omitted > 0) {
                log.accept("log lines omitted: " + omitted + " of \"" + kind + "\"");
            }
        }
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this, arguments);
        }
        if (method.getName().equals("doAppend") && isOverLimit(arguments[0])) {
            return null;
        }

        Object result = null;
        for (Object appender : appenders) {
            result = ProxyInternals.passOn(appender, method, arguments);
        }
        return result;
    }

    private boolean isOverLimit(Object event) throws ReflectiveOperationException {
        String level = getLevel.invoke(event).toString();
        if (!level.equals("WARN") && !level.equals("ERROR")) {
            return false;
        }

        String message = String.valueOf(getMessage.invoke(event));
        String kind = message.substring(0, Math.min(message.length(), KIND_LENGTH));
        return counts.merge(kind, 1, Integer::sum) > limit(kind);
    }

    private static int limit(String kind) {
        return kind.startsWith(LATE_RESPONSE) ? 0 : LINES_PER_INTERVAL;
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return ClassLoader.getSystemClassLoader().loadClass(LOGGING + name);
    }
}
