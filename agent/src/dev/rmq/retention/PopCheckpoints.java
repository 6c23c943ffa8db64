package dev.rmq.retention;

import dev.rmq.agent.json.Json;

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
    private final Broker broker;
    private final long limit;
    private final Map<String, Hold> unacknowledged = new HashMap<>();

    /** Ignores the messages from {@code limit} on. */
    PopCheckpoints(Broker broker, long limit) {
        this.broker = broker;
        this.limit = limit;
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
        List<Json> distances = record.get("d").items();
        for (int i = 0; i < record.get("n").number(0); i++) {
            long offset = start + (distances.isEmpty() ? i : distances.get(i).number(i));
            long position = broker.firstPosition(topic, queue, offset);
            if (position < limit && broker.firstStored(topic, queue, offset) == offset) {
                unacknowledged.put(
                        key + offset, new Hold(position, Hold.UNACKNOWLEDGED, group, topic));
            }
        }
    }

    /** Returns the oldest hold among the keys that {@code isHolding} accepts. */
    Hold oldest(Predicate<String> isHolding) {
        Hold oldest = new Hold(Hold.NOTHING, Hold.UNACKNOWLEDGED);
        for (Hold hold : unacknowledged.values()) {
            if (hold.position < oldest.position && isHolding.test(hold.topic + "@" + hold.group)) {
                oldest = hold;
            }
        }
        return oldest;
    }
}
