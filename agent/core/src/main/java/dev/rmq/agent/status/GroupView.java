package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** What one master knows about one consumer group. */
final class GroupView {
    final String name;
    final Broker master;
    final List<LaggingQueue> queues = new ArrayList<>();

    /** Null if the consumer offsets are unknown. */
    Long lag;

    /** The ID, address and language of each connection, or null if they are unknown. */
    List<String[]> connections;

    String consumeType;
    String messageModel;

    /** True if a consumer polls without being registered, as it does through a proxy. */
    boolean hasUnregisteredConsumer;

    final Totals totals = new Totals();

    /** Null unless the group was sampled again, because of an old backlog or of recent retries. */
    Totals laterTotals;

    /** The store time of the newest retry that was consumed, or 0. */
    long lastRetry;

    /** Null if it is unknown. */
    Long deadLetters;

    long newestDeadLetter;

    /** The number of overdue messages of each broadcasting client, by client ID. */
    final Map<String, Long> overdue = new ConcurrentHashMap<>();

    GroupView(String name, Broker master) {
        this.name = name;
        this.master = master;
    }

    /** Keeps the queues that were consumed longest ago, and returns the total lag. */
    Long readOffsets(Response response) {
        List<LaggingQueue> lagging = new ArrayList<>();
        Json.forEachMember(
                response.body,
                "offsetTable",
                (key, offsets) -> {
                    LaggingQueue queue = new LaggingQueue(master.group, Json.parse(key), offsets);
                    totals.add(queue);
                    if (queue.topic.startsWith("%RETRY%")) {
                        lastRetry = Math.max(lastRetry, queue.lastConsumed);
                    }
                    if (queue.lag > 0) {
                        lagging.add(queue);
                    }
                });
        queues.addAll(
                LaggingQueue.select(
                        lagging, Comparator.comparingLong(queue -> queue.lastConsumed)));
        return lagging.stream().mapToLong(queue -> queue.lag).sum();
    }

    Long readDeadLetters(Response response) {
        long count = 0;
        if (response.isSuccess()) {
            for (Json queue : response.json().get("offsetTable").required().members().values()) {
                count += queue.get("maxOffset").integer() - queue.get("minOffset").integer();
                newestDeadLetter =
                        Math.max(newestDeadLetter, queue.get("lastUpdateTimestamp").number(0));
            }
        }
        return count;
    }

    boolean isBroadcasting() {
        return "BROADCASTING".equals(messageModel);
    }

    /** Returns true if the group belongs in the snapshot. */
    boolean isNotable() {
        return !queues.isEmpty() || !clientIds().isEmpty() || newestDeadLetter > 0 || lastRetry > 0;
    }

    List<String[]> readConnections(Response response) {
        List<String[]> found = new ArrayList<>();
        if (!response.isSuccess()) {
            return found;
        }
        Json body = response.json();
        for (Json connection : body.get("connectionSet").required().items()) {
            found.add(
                    new String[] {
                        connection.get("clientId").required().text("").intern(),
                        connection.get("clientAddr").text("").intern(),
                        connection.get("language").text("").intern()
                    });
        }
        found.sort(Comparator.comparing(connection -> connection[0] + " " + connection[1]));
        consumeType = body.get("consumeType").text(null);
        messageModel = body.get("messageModel").text(null);
        return found;
    }

    Set<String> clientIds() {
        Set<String> ids = new TreeSet<>();
        if (connections != null) {
            connections.forEach(connection -> ids.add(connection[0]));
        }
        return ids;
    }
}
