package dev.rmq.proxy;

import apache.rocketmq.v2.QueryAssignmentRequest;
import apache.rocketmq.v2.ReceiveMessageRequest;
import apache.rocketmq.v2.Resource;
import apache.rocketmq.v2.Settings;
import apache.rocketmq.v2.SubscriptionEntry;

import dev.rmq.agent.Pod;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import org.apache.rocketmq.common.attribute.TopicMessageType;
import org.apache.rocketmq.proxy.common.ProxyContext;
import org.apache.rocketmq.proxy.processor.MessagingProcessor;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Delivers a FIFO topic in order to every gRPC consumer group.
 *
 * <p>A stock proxy keeps the order only if the group's config says so, and brokers create groups
 * without that setting. This class lets the proxy see such a group as ordered. An ordered consumer
 * reads no retry topic, so a group that already has one for the topic stays unordered.
 */
@Since("5.1.4")
final class FifoConsumers implements InvocationHandler {
    /** The key of the request's topic in its context. */
    private static final String TOPIC = "rmq-topic";

    /** The proxy logs a warning for each lookup of a missing topic. */
    private static final long LOOKUP_INTERVAL_NS = TimeUnit.MINUTES.toNanos(6);

    private final MessagingProcessor processor;
    private final Map<String, Settings> settingsById = Internals.read(null, GrpcRequests.SETTINGS);

    /** The last known types. A proxy forgets a type while the topic's brokers are down. */
    private final Map<String, TopicMessageType> types = new ConcurrentHashMap<>();

    /** When to look for a retry topic again. An earlier unordered delivery can still create one. */
    private final Map<String, Long> nextLookup = new ConcurrentHashMap<>();

    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private FifoConsumers(ProxyParts proxy) {

        processor = proxy.processor();
    }

    static void install(ProxyParts proxy) {
        FifoConsumers handler = new FifoConsumers(proxy);
        Internals.intercept(
                GrpcRequests.part(GrpcRequests.RECEIVERS + "grpcClientSettingsManager"),
                "proxy.grpc.v2.common.GrpcClientSettingsManager#messagingProcessor",
                handler);
        Internals.intercept(
                GrpcRequests.part(GrpcRequests.RECEIVERS + "routeActivity"),
                GrpcRequests.ACTIVITY + "messagingProcessor",
                handler);
        GrpcRequests.filter((context, request) -> {
            Resource topic = topicOf(request);
            if (topic != null) {
                ((ProxyContext) context).withVal(TOPIC, topic.getName());
            }
            return null;
        });
    }

    private static Resource topicOf(Object request) {
        if (request instanceof ReceiveMessageRequest) {
            return ((ReceiveMessageRequest) request).getMessageQueue().getTopic();
        }
        return request instanceof QueryAssignmentRequest
                ? ((QueryAssignmentRequest) request).getTopic()
                : null;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        Object result = Internals.passOn(processor, method, arguments);
        if (result == null
                || !Internals.is(
                        method, "proxy.processor.MessagingProcessor#getSubscriptionGroupConfig(2)")
                || ((SubscriptionGroupConfig) result).isConsumeMessageOrderly()) {
            return result;
        }
        ProxyContext context = (ProxyContext) arguments[0];
        for (String topic : topics(context)) {
            if (needsOrder(context, (String) arguments[1], topic)) {
                return orderedCopy((SubscriptionGroupConfig) result);
            }
        }
        return result;
    }

    /** Returns the request's topic, or else all topics to which the client subscribes. */
    private List<String> topics(ProxyContext context) {
        List<String> topics = new ArrayList<>();
        String requested = context.getVal(TOPIC);
        String id = context.getClientID();
        Settings settings = id == null ? null : settingsById.get(id);
        if (requested != null) {
            topics.add(requested);
        } else if (settings != null) {
            for (SubscriptionEntry entry : settings.getSubscription().getSubscriptionsList()) {
                topics.add(entry.getTopic().getName());
            }
        }
        return topics;
    }

    private boolean needsOrder(ProxyContext context, String group, String topic) {
        if (type(context, topic) != TopicMessageType.FIFO) {
            return false;
        }
        String key = group + "+" + topic;
        long now = System.nanoTime();
        if (now - nextLookup.getOrDefault(key, now) < 0) {
            return true;
        }
        for (String separator : new String[] {"+", "_"}) {
            String retries = "%RETRY%" + group + separator + topic;
            if (currentType(context, retries) != TopicMessageType.UNSPECIFIED) {
                if (reported.add(retries)) {
                    Pod.AGENT.log(
                            "consumer group %s receives %s out of order, because it has a retry"
                                    + " topic: see docs/topics.md",
                            group, topic);
                }
                return false;
            }
        }
        nextLookup.put(key, now + LOOKUP_INTERVAL_NS);
        return true;
    }

    private TopicMessageType type(ProxyContext context, String topic) {
        TopicMessageType type = currentType(context, topic);
        if (type == TopicMessageType.UNSPECIFIED) {
            return types.getOrDefault(topic, type);
        }
        types.put(topic, type);
        return type;
    }

    private TopicMessageType currentType(ProxyContext context, String topic) {
        return processor.getMetadataService().getTopicMessageType(context, topic);
    }

    /** The proxy caches the original, which also serves the group's other topics. */
    private static SubscriptionGroupConfig orderedCopy(SubscriptionGroupConfig config) {
        SubscriptionGroupConfig copy = new SubscriptionGroupConfig();
        Internals.copyFields(SubscriptionGroupConfig.class, config, copy);
        copy.setConsumeMessageOrderly(true);
        return copy;
    }
}
