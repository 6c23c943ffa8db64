package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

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
                    if (queue.lag > 0) {
                        lagging.add(queue);
                    }
                });
        lagging.sort(Comparator.comparingLong(queue -> queue.lastConsumed));
        queues.addAll(lagging.subList(0, Math.min(lagging.size(), LaggingQueue.MAX_PER_GROUP)));
        return lagging.stream().mapToLong(queue -> queue.lag).sum();
    }

    List<String[]> readConnections(Response response) {
        List<String[]> found = new ArrayList<>();
        if (!response.isSuccess()) {
            return found;
        }
        Json body = response.json();
        for (Json connection : Fields.required(body.get("connectionSet")).items()) {
            found.add(
                    new String[] {
                        Fields.required(connection.get("clientId")).text("").intern(),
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
