package dev.rmq.proxy;

import apache.rocketmq.v2.ChangeInvisibleDurationRequest;
import apache.rocketmq.v2.ClientType;
import apache.rocketmq.v2.ForwardMessageToDeadLetterQueueRequest;
import apache.rocketmq.v2.ReceiveMessageRequest;
import apache.rocketmq.v2.Resource;
import apache.rocketmq.v2.Settings;
import apache.rocketmq.v2.SubscriptionEntry;

import dev.rmq.agent.Pod;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import org.apache.rocketmq.proxy.common.ProxyContext;
import org.apache.rocketmq.proxy.grpc.v2.channel.GrpcChannelManager;
import org.apache.rocketmq.proxy.grpc.v2.client.ClientActivity;
import org.apache.rocketmq.proxy.processor.MessagingProcessor;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;

import java.util.Collections;
import java.util.List;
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
@Since("5.1.0")
final class UnknownConsumers implements GrpcRequests.Filter {
    /** The clients' default. A poll without a timeout ends half of this before its deadline. */
    private static final long REQUEST_TIMEOUT_SECONDS = 3;

    private static final long LOG_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private static final String VALIDATE =
            GrpcRequests.ACTIVITY + "validateTopicAndConsumerGroup(2)";

    private final MessagingProcessor processor;
    private final ClientActivity clients;
    private final GrpcChannelManager channels;
    private final Map<String, Settings> settingsById = Internals.read(null, GrpcRequests.SETTINGS);
    private final AtomicLong nextLogTime = new AtomicLong(System.nanoTime());

    private UnknownConsumers(ProxyParts proxy) {

        processor = proxy.processor();
        clients = GrpcRequests.part(GrpcRequests.RECEIVERS + "clientActivity");
        channels = Internals.read(clients, GrpcRequests.ACTIVITY + "grpcChannelManager");
    }

    static void install(ProxyParts proxy) {
        GrpcRequests.filter(new UnknownConsumers(proxy));
    }

    /** All three requests need a client channel. Only a receive request also needs settings. */
    @Override
    public Object before(Object context, Object request) {
        try {
            if (request instanceof ReceiveMessageRequest) {
                onReceive((ProxyContext) context, (ReceiveMessageRequest) request);
            } else if (request instanceof ChangeInvisibleDurationRequest) {
                ChangeInvisibleDurationRequest change = (ChangeInvisibleDurationRequest) request;
                adopt((ProxyContext) context, change.getTopic(), change.getGroup());
            } else if (request instanceof ForwardMessageToDeadLetterQueueRequest) {
                ForwardMessageToDeadLetterQueueRequest letter =
                        (ForwardMessageToDeadLetterQueueRequest) request;
                adopt((ProxyContext) context, letter.getTopic(), letter.getGroup());
            }
        } catch (RuntimeException e) {
            logFailure(e);
        }
        return null;
    }

    private void adopt(ProxyContext context, Resource topic, Resource group) {
        if (channels.getChannel(context.getClientID()) == null) {
            Internals.call(clients, VALIDATE, topic, group);
            register(context, group.getName(), settingsById.get(context.getClientID()));
        }
    }

    private void onReceive(ProxyContext context, ReceiveMessageRequest request) {
        Resource topic = request.getMessageQueue().getTopic();
        if (settingsById.containsKey(context.getClientID())) {
            adopt(context, topic, request.getGroup());
            return;
        }

        Internals.call(clients, VALIDATE, topic, request.getGroup());
        String group = request.getGroup().getName();
        SubscriptionGroupConfig config = processor.getSubscriptionGroupConfig(context, group);
        if (config == null) {
            // A guess could deliver the messages of an ordered group out of order.
            throw new IllegalStateException("no config for consumer group " + group);
        }
        Settings derived = deriveSettings(request, config);
        // Register first, because the proxy deletes the settings of unregistered consumers.
        register(context, group, derived);
        settingsById.putIfAbsent(context.getClientID(), derived);
    }

    private static Settings deriveSettings(
            ReceiveMessageRequest request, SubscriptionGroupConfig config) {
        Settings.Builder settings = Settings.newBuilder();
        settings.setClientType(
                request.getAutoRenew() ? ClientType.PUSH_CONSUMER : ClientType.SIMPLE_CONSUMER);
        settings.getRequestTimeoutBuilder().setSeconds(REQUEST_TIMEOUT_SECONDS);
        settings.getSubscriptionBuilder()
                .setGroup(request.getGroup())
                .addSubscriptionsBuilder()
                .setTopic(request.getMessageQueue().getTopic())
                .setExpression(request.getFilterExpression());

        // The proxy uses the stored order and retry limit whenever it cannot load the group's
        // config. With a limit of 0, it would move every message to the dead letter queue.
        return Internals.call(
                null,
                "proxy.grpc.v2.common.GrpcClientSettingsManager#mergeSubscriptionData(2)",
                settings.build(),
                config);
    }

    /** Does what a heartbeat does. The proxy renews messages only for a registered consumer. */
    private void register(ProxyContext context, String group, Settings settings) {
        ClientType type = ClientType.SIMPLE_CONSUMER;
        List<SubscriptionEntry> subscriptions = Collections.emptyList();
        if (settings != null) {
            type = settings.getClientType();
            subscriptions = settings.getSubscription().getSubscriptionsList();
        }

        boolean hadChannel = channels.getChannel(context.getClientID()) != null;
        try {
            Internals.call(
                    clients,
                    "proxy.grpc.v2.client.ClientActivity#registerConsumer(5)",
                    context,
                    group,
                    type,
                    subscriptions,
                    false);
        } catch (RuntimeException e) {
            // The proxy creates the channel before it validates, and only registered ones expire.
            if (!hadChannel) {
                channels.removeChannel(context.getClientID());
            }
            throw e;
        }
    }

    private void logFailure(Throwable cause) {
        long now = System.nanoTime();
        long next = nextLogTime.get();
        if (now - next >= 0 && nextLogTime.compareAndSet(next, now + LOG_INTERVAL_NS)) {
            Pod.AGENT.log("cannot serve a gRPC consumer until it resends its settings: " + cause);
        }
    }
}
