package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** A consumer's own report of its subscriptions and assigned queues. */
final class ClientReport {
    final Map<String, String> subscriptions = new TreeMap<>();

    /** The assigned queue IDs, by broker group and topic. */
    private final Map<String, Map<String, List<Long>>> assigned = new HashMap<>();

    /** The response also contains the client's settings, which are not kept. */
    ClientReport(Response response) {
        Json body = response.json();
        for (Json subscription : body.get("subscriptionSet").required().items()) {
            String topic = subscription.get("topic").required().text("");
            if (!topic.startsWith("%RETRY%")) {
                subscriptions.put(topic, subscription.get("subString").text("*"));
            }
        }
        for (String key : body.get("mqTable").members().keySet()) {
            Json queue = Json.parse(key);
            assigned.computeIfAbsent(
                            queue.get("brokerName").text("").intern(), name -> new TreeMap<>())
                    .computeIfAbsent(
                            queue.get("topic").text("").intern(), topic -> new ArrayList<>())
                    .add(queue.get("queueId").integer());
        }
    }

    List<Object> queuesOn(String brokerGroup) {
        List<Object> queues = new ArrayList<>();
        assigned.getOrDefault(brokerGroup, Collections.emptyMap())
                .forEach((topic, ids) -> {
                    for (long id : new TreeSet<>(ids)) {
                        queues.add(
                                JsonObject.of("topic", topic)
                                        .with("brokerGroup", brokerGroup)
                                        .with("queue", id));
                    }
                });
        return queues;
    }
}
