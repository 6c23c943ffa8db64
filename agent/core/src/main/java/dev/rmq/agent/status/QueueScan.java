package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares the queue offsets of a master with those of its replicas.
 *
 * <p>Two brokers report different offsets whenever a message arrives between the requests, or one
 * broker lags. But a message has the same commit log position on every broker. A queue has
 * therefore diverged only if one offset has two positions, or if the shorter queue lacks a message
 * whose position its broker has already dispatched.
 */
final class QueueScan {
    /** The position of a queue entry that does not exist. */
    private static final long NO_ENTRY = -1;

    private enum Verdict {
        ALIGNED,
        DIVERGED,
        UNKNOWN
    }

    /** One broker's part of a queue. */
    private static final class Range {
        final Broker broker;
        final long min;
        final long next;

        Range(Broker broker, Json stats) {
            this.broker = broker;
            min = stats.get("minOffset").integer();
            next = stats.get("maxOffset").integer();
        }
    }

    private final Servers servers;
    private final Broker master;
    private final List<Broker> replicas;
    private final QueueComparison comparison;

    private QueueScan(Servers servers, Broker master, List<Broker> replicas) {
        this.servers = servers;
        this.master = master;
        this.replicas = replicas;
        comparison = new QueueComparison(replicas);
    }

    /** Scans a broker group if it has one master and a replica, each with a known log. */
    static void run(Servers servers, List<Broker> group) {
        Map<Boolean, List<Broker>> byRole =
                group.stream()
                        .filter(broker -> broker.log != null)
                        .collect(Collectors.partitioningBy(Broker::isListedAsMaster));
        if (byRole.get(true).size() == 1 && !byRole.get(false).isEmpty()) {
            new QueueScan(servers, byRole.get(true).get(0), byRole.get(false)).scan();
        }
    }

    private void scan() {
        List<String> topics =
                servers.ask(call(master, Query.GET_ALL_TOPIC_CONFIG), QueueScan::readTopics);
        if (topics == null) {
            return;
        }
        // If time runs out, the next snapshot covers other topics.
        Collections.shuffle(topics);
        servers.tasks.forEach(topics, this::scanTopic);
        master.queueComparison = comparison;
    }

    private static List<String> readTopics(Response response) {
        List<String> topics = new ArrayList<>();
        Json.forEachMember(response.body, "topicConfigTable", (name, config) -> topics.add(name));
        return topics;
    }

    private void scanTopic(String topic) {
        if (comparison.isFull()) {
            comparison.markIncomplete();
        } else if (!compareTopic(topic, false)) {
            // A broker dispatches only confirmed messages, and its statistics do not show which
            // are.
            long sampledAt = master.log.sampledAt;
            for (Broker replica : replicas) {
                sampledAt = Math.max(sampledAt, replica.log.sampledAt);
            }
            servers.tasks.sleepUntil(sampledAt + servers.timing.confirmInterval);
            compareTopic(topic, true);
        }
    }

    /** Returns false at the first doubt, unless {@code isFinal} tells it to record the result. */
    private boolean compareTopic(String topic, boolean isFinal) {
        Map<Long, Range> onMaster = askRanges(master, topic);
        if (onMaster == null) {
            comparison.markIncomplete();
            return true;
        }
        List<Map<Long, Range>> onReplicas = new ArrayList<>();
        for (Broker replica : replicas) {
            Map<Long, Range> ranges = askRanges(replica, topic);
            if (ranges == null) {
                comparison.markIncomplete(replica);
            } else {
                onReplicas.add(ranges);
            }
        }
        for (Map.Entry<Long, Range> queue : onMaster.entrySet()) {
            Map<String, Long> next = new TreeMap<>();
            Set<String> diverged = new TreeSet<>();
            next.put(master.address, queue.getValue().next);
            for (Map<Long, Range> ranges : onReplicas) {
                // A replica learns of a new topic or queue some seconds after its master.
                Range other = ranges.get(queue.getKey());
                if (other == null) {
                    continue;
                }
                next.put(other.broker.address, other.next);
                Verdict verdict = compare(topic, queue.getKey(), queue.getValue(), other);
                if (verdict != Verdict.ALIGNED && !isFinal) {
                    return false;
                } else if (verdict == Verdict.DIVERGED) {
                    diverged.add(other.broker.address);
                } else if (verdict == Verdict.UNKNOWN) {
                    comparison.markIncomplete(other.broker);
                }
            }
            if (!diverged.isEmpty()) {
                comparison.add(topic, queue.getKey(), next, diverged);
            }
        }
        return true;
    }

    private Verdict compare(String topic, long id, Range one, Range other) {
        if (one.next == other.next) {
            return Verdict.ALIGNED;
        }
        Range shorter = one.next < other.next ? one : other;
        Range longer = shorter == one ? other : one;
        long last = shorter.next - 1;
        if (last >= Math.max(shorter.min, longer.min)) {
            Long here = askPosition(shorter.broker, topic, id, last);
            Long there = askPosition(longer.broker, topic, id, last);
            if (here == null || there == null) {
                return Verdict.UNKNOWN;
            }
            // An entry before the start of the log can be padding, whose position means nothing.
            if (here >= shorter.broker.log.start
                    && there >= longer.broker.log.start
                    && !here.equals(there)) {
                return Verdict.DIVERGED;
            }
        }
        long dispatched = shorter.broker.log.dispatched;
        long missing = Math.max(shorter.next, longer.min);
        if (missing >= longer.next) {
            // Every message of the longer queue is deleted, so it preceded that broker's log.
            return dispatched >= longer.broker.log.start ? Verdict.DIVERGED : Verdict.UNKNOWN;
        }
        Long position = askPosition(longer.broker, topic, id, missing);
        if (position == null || position == NO_ENTRY) {
            return Verdict.UNKNOWN;
        }
        if (position < dispatched) {
            return Verdict.DIVERGED;
        }
        // After a gap, the offset that the broker will give this message is open.
        return missing == shorter.next ? Verdict.ALIGNED : Verdict.UNKNOWN;
    }

    /** Returns the queues by ID: none if the broker lacks the topic, and null after a failure. */
    private Map<Long, Range> askRanges(Broker broker, String topic) {
        return servers.ask(
                call(broker, Query.GET_TOPIC_STATS_INFO).with("topic", topic),
                response -> {
                    Map<Long, Range> ranges = new TreeMap<>();
                    if (response.isSuccess()) {
                        Json.forEachMember(
                                response.body,
                                "offsetTable",
                                (queue, stats) ->
                                        ranges.put(
                                                Json.parse(queue).get("queueId").integer(),
                                                new Range(broker, stats)));
                    }
                    return ranges;
                });
    }

    /** Returns the commit log position of a queue entry, or null after a failure. */
    private Long askPosition(Broker broker, String topic, long id, long offset) {
        Call call =
                call(broker, Query.QUERY_CONSUME_QUEUE)
                        .with("topic", topic)
                        .with("queueId", id)
                        .with("index", offset)
                        .with("count", 1);
        return servers.ask(call, QueueScan::readPosition);
    }

    private static long readPosition(Response response) {
        if (response.body.length == 0) {
            return NO_ENTRY;
        }
        List<Json> entries = response.json().get("queueData").items();
        return entries.isEmpty() ? NO_ENTRY : entries.get(0).get("physicOffset").integer();
    }

    private static Call call(Broker broker, Query query) {
        Call call = new Call(broker.address, query);
        call.comparesQueues = true;
        return call;
    }
}
