package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;

import java.util.Comparator;
import java.util.Map;

/** A queue in which a consumer group has unconsumed messages. */
final class LaggingQueue {
    /** The number of queues that the snapshot keeps for each consumer group. */
    static final int MAX_PER_GROUP = 16;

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
    private final String brokerGroup;

    LaggingQueue(String brokerGroup, Json queue, Json offsets) {
        this.brokerGroup = brokerGroup;
        topic = Fields.required(queue.get("topic")).text("").intern();
        id = Fields.integer(queue.get("queueId"));
        consumerOffset = Fields.integer(offsets.get("consumerOffset"));
        lag = Fields.integer(offsets.get("brokerOffset")) - consumerOffset;
        lastConsumed = offsets.get("lastTimestamp").number(0);
    }

    /** Reads the age of the next message. {@code now} is the local time of the response. */
    void readTimeSpan(Json span, long now) {
        long delay = span.get("delayTime").number(0);
        long earliest = span.get("minTimeStamp").number(0);
        if (delay > now / 2) {
            // The broker subtracted -1 from its clock: retention has deleted that message.
            oldestUnconsumed = earliest > 0 ? Long.valueOf(earliest) : null;
        } else if (delay > 0) {
            oldestUnconsumed = now - delay;
        }
    }

    Map<String, Object> toJson() {
        return new Fields()
                .with("topic", topic)
                .with("brokerGroup", brokerGroup)
                .with("queue", id)
                .with("lag", lag)
                .with("oldestUnconsumed", oldestUnconsumed)
                .with("lastConsumed", lastConsumed > 0 ? lastConsumed : null)
                .with("hasProgressed", hasProgressed)
                .members;
    }
}
