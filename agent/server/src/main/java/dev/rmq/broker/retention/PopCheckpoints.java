package dev.rmq.broker.retention;

import dev.rmq.agent.json.Json;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds the POP messages that are delivered but not acknowledged.
 *
 * <p>A group's offset passes a message on delivery. A checkpoint names the message, and RocketMQ
 * reads it again for a retry unless an acknowledgement names the checkpoint.
 */
final class PopCheckpoints {
    /** RocketMQ revives a message within seconds of its deadline, unless it waits for room. */
    static final long OVERDUE_MS = 30_000;

    private final Broker broker;
    private final long limit;
    private final long now;
    private final Map<String, Hold> unacknowledged = new HashMap<>();

    /** Ignores the messages from {@code limit} on. {@code now} is in Unix milliseconds. */
    PopCheckpoints(Broker broker, long limit, long now) {
        this.broker = broker;
        this.limit = limit;
        this.now = now;
    }

    /** Takes the tag and body of a checkpoint, or of an acknowledgement that follows it. */
    void add(String tag, byte[] body) {
        Json record = Json.parse(body);
        String topic = record.get("t").text("");
        String group = record.get("c").text("");
        int queue = (int) record.get("q").number(0);
        long start = record.get("so").number(0);
        String key = topic + "@" + group + "@" + queue + "@" + start + "@" + record.get("pt") + "@";

        if (!"ck".equals(tag)) {
            unacknowledged.remove(key + record.get("ao"));
            record.get("aol").items().forEach(offset -> unacknowledged.remove(key + offset));
            return;
        }
        long deadline = record.get("pt").number(0) + record.get("it").number(0);
        List<Json> distances = record.get("d").items();
        for (int i = 0; i < record.get("n").number(0); i++) {
            long offset = start + (distances.isEmpty() ? i : distances.get(i).number(i));
            long position = broker.firstPosition(topic, queue, offset);
            if (position < limit && broker.firstStored(topic, queue, offset) == offset) {
                Hold hold = new Hold(position, Hold.UNACKNOWLEDGED, group, topic);
                hold.isStalled = now - deadline > OVERDUE_MS;
                unacknowledged.put(key + offset, hold);
            }
        }
    }

    /**
     * Sorts out the messages of the keys that {@code isHolding} accepts.
     *
     * @param holds gets the oldest message that is still invisible
     * @param overdue gets those that should have been revived, oldest first
     */
    void sort(Predicate<String> isHolding, List<Hold> holds, List<Hold> overdue) {
        Hold oldest = new Hold(Hold.NOTHING, Hold.UNACKNOWLEDGED);
        for (Hold hold : unacknowledged.values()) {
            if (!isHolding.test(hold.topic + "@" + hold.group)) {
                continue;
            }
            if (hold.isStalled) {
                overdue.add(hold);
            } else if (hold.position < oldest.position) {
                oldest = hold;
            }
        }
        holds.add(oldest);
        overdue.sort(Comparator.comparingLong(hold -> hold.position));
    }
}
