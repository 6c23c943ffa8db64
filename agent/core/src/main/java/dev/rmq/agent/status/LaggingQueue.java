package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A queue in which a consumer group has unconsumed messages. */
final class LaggingQueue {
    /** The number of queues that the snapshot keeps for each consumer group. */
    private static final int MAX_PER_GROUP = 16;

    /** Stalled queues come first, then those with the oldest message, then the longest. */
    static final Comparator<LaggingQueue> WORST_FIRST =
            Comparator.<LaggingQueue, Boolean>comparing(
                            queue -> Boolean.TRUE.equals(queue.hasProgressed))
                    .thenComparing(
                            queue -> queue.oldestUnconsumed,
                            Comparator.nullsLast(Comparator.<Long>naturalOrder()))
                    .thenComparingLong(queue -> -queue.lag);

    final String topic;
    final long id;
    final long consumerOffset;
    final long lag;

    /** The store time of the last consumed message, or 0 if there is none. */
    final long lastConsumed;

    Long oldestUnconsumed;
    Boolean hasProgressed;
    Boolean hasExpired;
    private final String brokerGroup;

    LaggingQueue(String brokerGroup, Json queue, Json offsets) {
        this.brokerGroup = brokerGroup;
        topic = queue.get("topic").required().text("").intern();
        id = queue.get("queueId").integer();
        consumerOffset = offsets.get("consumerOffset").integer();
        lag = offsets.get("brokerOffset").integer() - consumerOffset;
        lastConsumed = offsets.get("lastTimestamp").number(0);
    }

    /** Returns the first queues in {@code order}. One topic cannot displace all the others. */
    static List<LaggingQueue> select(List<LaggingQueue> queues, Comparator<LaggingQueue> order) {
        queues.sort(order);
        Set<String> topics = new HashSet<>();
        List<LaggingQueue> selected = new ArrayList<>();
        List<LaggingQueue> others = new ArrayList<>();
        for (LaggingQueue queue : queues) {
            (topics.add(queue.topic) ? selected : others).add(queue);
        }
        selected.addAll(others);
        return selected.subList(0, Math.min(selected.size(), MAX_PER_GROUP));
    }

    /** Reads the age of the next message. {@code now} is the local time of the response. */
    void readTimeSpan(Json span, long now) {
        long delay = span.get("delayTime").number(0);
        long earliest = span.get("minTimeStamp").number(0);
        if (delay > now / 2) {
            // The broker subtracted -1 from its clock: retention has deleted that message.
            oldestUnconsumed = earliest > 0 ? Long.valueOf(earliest) : null;
            // The broker does the same for an offset that was never committed.
            hasExpired = consumerOffset > 0 ? Boolean.TRUE : null;
        } else if (delay > 0) {
            oldestUnconsumed = now - delay;
        }
    }

    Map<String, Object> toJson() {
        return JsonObject.of("topic", topic)
                .with("brokerGroup", brokerGroup)
                .with("queue", id)
                .with("lag", lag)
                .with("oldestUnconsumed", oldestUnconsumed)
                .with("lastConsumed", lastConsumed > 0 ? lastConsumed : null)
                .with("hasProgressed", hasProgressed)
                .with("hasExpired", hasExpired);
    }
}
