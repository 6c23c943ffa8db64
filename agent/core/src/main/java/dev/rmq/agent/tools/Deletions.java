package dev.rmq.agent.tools;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The topics and consumer groups that are declared absent, with the topics that belong to them. */
final class Deletions {
    private static final String RETRIES = "%RETRY%";
    private static final String DEAD_LETTERS = "%DLQ%";

    private final Context context;
    private final Set<String> topics = new LinkedHashSet<>();
    private final Set<String> groups = new LinkedHashSet<>();

    /** The declared topics, and those that were deleted with them or with a group. */
    private final Set<String> deletedTopics = new LinkedHashSet<>();

    /** For each broker, the size of {@link #deletedTopics} when its leftovers were removed. */
    private final Map<String, Integer> cleaned = new HashMap<>();

    /** The topics that were created again after their deletion, as the current pass found. */
    private final Set<String> kept = new HashSet<>();

    private String cluster;

    Deletions(Context context) {
        this.context = context;
    }

    /** {@code kind} is {@code topic} or {@code group}. */
    void add(String kind, String name) {
        if (kind.equals("topic")) {
            topics.add(name);
            deletedTopics.add(name);
        } else {
            groups.add(name);
        }
    }

    boolean isEmpty() {
        return topics.isEmpty() && groups.isEmpty();
    }

    boolean hasGroup(String name) {
        return groups.contains(name);
    }

    /** A gRPC consumer's retries are in {@code %RETRY%GROUP+TOPIC}. No other name has a plus. */
    boolean hasTopic(String name) {
        if (name.startsWith(RETRIES)) {
            String[] owners = name.substring(RETRIES.length()).split("\\+", 2);
            return hasGroup(owners[0]) || owners.length > 1 && topics.contains(owners[1]);
        }
        return topics.contains(name)
                || name.startsWith(DEAD_LETTERS) && hasGroup(name.substring(DEAD_LETTERS.length()));
    }

    static Request ofTopic(String name) {
        return new Request(RequestCode.DELETE_TOPIC_IN_BROKER).with("topic", name);
    }

    /** RocketMQ 4 and 5 name the option for the consumer offsets differently. */
    static Request ofGroup(String name) {
        return new Request(RequestCode.DELETE_SUBSCRIPTIONGROUP)
                .with("groupName", name)
                .with("removeOffset", true)
                .with("cleanOffset", true);
    }

    /**
     * Removes the queues and consumer offsets that remain when a replica copies a deletion. After a
     * failover, they would apply to a new topic or group of the same name.
     *
     * @param deleted the topics that this pass has deleted on the broker
     */
    void removeLeftovers(String broker, List<String> deleted) {
        deletedTopics.addAll(deleted);
        if (isEmpty() || cleaned.getOrDefault(broker, -1) == deletedTopics.size()) {
            return;
        }
        cluster = context.setting(broker, "brokerClusterName");
        groups.forEach(name -> send(broker, ofGroup(name)));
        deletedTopics.forEach(name -> send(broker, ofTopic(name)));
        cleaned.put(broker, deletedTopics.size());
    }

    /** A replica of RocketMQ 4 rejects these requests. */
    private void send(String broker, Request request) {
        Response response = context.attempt(broker, request);
        if (!response.isAnswered()) {
            throw new Failure(broker + " " + response.problem());
        }
    }

    void startPass() {
        kept.clear();
    }

    /** Notes a topic on a broker that has already applied these deletions. */
    void keepRoute(String topic) {
        if (hasTopic(topic)) {
            kept.add(topic);
        }
    }

    /** Deletes this cluster's route if the topic is absent. Others may share the name server. */
    void deleteRoute(String nameServer, String topic) {
        if (cluster != null && hasTopic(topic) && !kept.contains(topic)) {
            Request request = new Request(RequestCode.DELETE_TOPIC_IN_NAMESRV).with("topic", topic);
            context.call(nameServer, request.with("clusterName", cluster));
        }
    }
}
