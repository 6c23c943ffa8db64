package dev.rmq.agent.status;

import dev.rmq.agent.json.JsonObject;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The queues whose offsets differ between a master and its replicas. */
final class QueueComparison {
    static final int MAX_QUEUES = 100;

    /** The replicas on which no queue was left out. */
    private final Set<String> compared = new TreeSet<>();

    private final List<Object> queues = new ArrayList<>();

    QueueComparison(Collection<Broker> replicas) {
        replicas.forEach(replica -> compared.add(replica.address));
    }

    /** Records a queue with each broker's next offset, and the replicas that differ. */
    synchronized void add(String topic, long id, Map<String, Long> next, Set<String> diverged) {
        if (isFull()) {
            markIncomplete();
            return;
        }
        queues.add(
                JsonObject.of("topic", topic)
                        .with("queue", id)
                        .with("nextOffsets", next)
                        .with("diverged", diverged));
    }

    synchronized boolean isFull() {
        return queues.size() >= MAX_QUEUES;
    }

    synchronized void markIncomplete() {
        compared.clear();
    }

    synchronized void markIncomplete(Broker replica) {
        compared.remove(replica.address);
    }

    synchronized Map<String, Object> toJson() {
        return JsonObject.of("compared", compared).with("queues", queues);
    }
}
