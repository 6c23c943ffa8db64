package dev.rmq.agent;

import static dev.rmq.agent.ProxyInternals.call;
import static dev.rmq.agent.ProxyInternals.load;
import static dev.rmq.agent.ProxyInternals.protocolClass;
import static dev.rmq.agent.ProxyInternals.read;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets a proxy serve a gRPC consumer that sent its settings to another proxy.
 *
 * <p>The Go, Python and C# clients resend their settings minutes after a proxy stops, or never.
 * This class derives them from a request that the proxy has already authorized. It stores them in
 * the proxy's own tables, so the client's settings replace them, and they expire like any others.
 */
final class UnknownConsumers implements InvocationHandler {
    /** The clients' default. A poll without a timeout ends half of this before its deadline. */
    private static final long REQUEST_TIMEOUT_SECONDS = 3;

    private static final long LOG_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final Object stock;
    private final Pod pod;
    private final Object clients;
    private final Object processor;
    private final Object settingsManager;
    private final Map<Object, Object> settingsById;
    private final Map<?, ?> channelsById;
    private final Method clientId;
    private final Object emptySettings;
    private final Object pushConsumer;
    private final Object simpleConsumer;
    private final AtomicLong nextLogTime = new AtomicLong(System.nanoTime());

    @SuppressWarnings("unchecked")
    private UnknownConsumers(Object stock, Pod pod) throws ReflectiveOperationException {
        this.stock = stock;
        this.pod = pod;
        clients = read(stock, "clientActivity");
        processor = read(clients, "messagingProcessor");
        settingsManager = read(clients, "grpcClientSettingsManager");
        settingsById = (Map<Object, Object>) read(settingsManager, "CLIENT_SETTINGS_MAP");
        channelsById = (Map<?, ?>) read(read(clients, "grpcChannelManager"), "clientIdChannelMap");
        clientId = load("common.ProxyContext").getMethod("getClientID");
        emptySettings = protocolClass("Settings").getMethod("getDefaultInstance").invoke(null);
        pushConsumer = protocolClass("ClientType").getField("PUSH_CONSUMER").get(null);
        simpleConsumer = protocolClass("ClientType").getField("SIMPLE_CONSUMER").get(null);

        ProxyInternals.requireMethod(clients, "validateTopicAndConsumerGroup", 2);
        ProxyInternals.requireMethod(clients, "registerConsumer", 5);
        ProxyInternals.requireMethod(processor, "getSubscriptionGroupConfig", 2);
        ProxyInternals.requireMethod(settingsManager, "mergeSubscriptionData", 2);
    }

    /** Must precede other wrappers, because it reads the fields of the stock object. */
    static void install(Pod pod) throws ReflectiveOperationException {
        GrpcRequests requests = new GrpcRequests();
        requests.wrap(new UnknownConsumers(requests.receiver(), pod));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        boolean isReceive = name.equals("receiveMessage");
        if (isReceive
                || name.equals("changeInvisibleDuration")
                || name.equals("forwardMessageToDeadLetterQueue")) {
            try {
                adopt(arguments[0], arguments[1], isReceive);
            } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
                logFailure(e instanceof InvocationTargetException ? e.getCause() : e);
            }
        }
        return ProxyInternals.passOn(stock, method, arguments);
    }

    /** All three requests need a client channel. Only a receive request also needs settings. */
    private void adopt(Object context, Object request, boolean isReceive)
            throws ReflectiveOperationException {
        Object id = clientId.invoke(context);
        Object known = settingsById.get(id);
        boolean needsSettings = isReceive && known == null;
        if (channelsById.containsKey(id) && !needsSettings) {
            return;
        }

        Object topic = call(isReceive ? call(request, "getMessageQueue") : request, "getTopic");
        Object group = call(request, "getGroup");
        call(clients, "validateTopicAndConsumerGroup", topic, group);
        Object groupName = call(group, "getName");
        if (!needsSettings) {
            register(context, id, groupName, known);
            return;
        }

        Object config = call(processor, "getSubscriptionGroupConfig", context, groupName);
        if (config == null) {
            // A guess could deliver the messages of an ordered group out of order.
            throw new IllegalStateException("no config for consumer group " + groupName);
        }
        Object derived = deriveSettings(request, topic, config);
        // Register first, because the proxy deletes the settings of unregistered consumers.
        register(context, id, groupName, derived);
        settingsById.putIfAbsent(id, derived);
    }

    private Object deriveSettings(Object request, Object topic, Object groupConfig)
            throws ReflectiveOperationException {
        Object settings = call(emptySettings, "toBuilder");
        boolean isPush = (Boolean) call(request, "getAutoRenew");
        call(settings, "setClientType", isPush ? pushConsumer : simpleConsumer);
        call(call(settings, "getRequestTimeoutBuilder"), "setSeconds", REQUEST_TIMEOUT_SECONDS);

        Object subscription = call(settings, "getSubscriptionBuilder");
        call(subscription, "setGroup", call(request, "getGroup"));
        Object entry = call(subscription, "addSubscriptionsBuilder");
        call(entry, "setTopic", topic);
        call(entry, "setExpression", call(request, "getFilterExpression"));

        // The proxy uses the stored order and retry limit whenever it cannot load the group's
        // config. With a limit of 0, it would move every message to the dead letter queue.
        return call(settingsManager, "mergeSubscriptionData", call(settings, "build"), groupConfig);
    }

    /** Does what a heartbeat does. The proxy renews messages only for a registered consumer. */
    private void register(Object context, Object id, Object group, Object settings)
            throws ReflectiveOperationException {
        Object type = simpleConsumer;
        Object subscriptions = Collections.emptyList();
        if (settings != null) {
            type = call(settings, "getClientType");
            subscriptions = call(call(settings, "getSubscription"), "getSubscriptionsList");
        }

        boolean hadChannel = channelsById.containsKey(id);
        try {
            call(clients, "registerConsumer", context, group, type, subscriptions, false);
        } catch (InvocationTargetException e) {
            // The proxy creates the channel before it validates, and only registered ones expire.
            if (!hadChannel) {
                channelsById.remove(id);
            }
            throw e;
        }
    }

    private void logFailure(Throwable cause) {
        long now = System.nanoTime();
        long next = nextLogTime.get();
        if (now - next >= 0 && nextLogTime.compareAndSet(next, now + LOG_INTERVAL_NS)) {
            pod.log("cannot serve a gRPC consumer until it resends its settings: " + cause);
        }
    }
}
