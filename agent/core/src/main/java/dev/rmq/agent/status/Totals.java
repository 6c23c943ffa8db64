package dev.rmq.agent.status;

import dev.rmq.agent.json.JsonObject;

/** The sums of a consumer group's offsets on one master, or their change between two samples. */
final class Totals {
    long produced;
    long retried;
    long consumed;

    void add(LaggingQueue queue) {
        consumed += queue.consumerOffset;
        if (queue.topic.startsWith("%RETRY%")) {
            retried += queue.consumerOffset + queue.lag;
        } else {
            produced += queue.consumerOffset + queue.lag;
        }
    }

    void addChange(Totals earlier, Totals later) {
        produced += later.produced - earlier.produced;
        retried += later.retried - earlier.retried;
        consumed += later.consumed - earlier.consumed;
    }

    Object toJson() {
        return JsonObject.of("produced", produced)
                .with("retried", retried)
                .with("consumed", consumed);
    }
}
