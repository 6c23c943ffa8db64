package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The messages on one master that consumers have yet to receive. */
final class Backlog {
    private static final String SCHEDULE_TOPIC = "SCHEDULE_TOPIC_XXXX";
    private static final String HALF_TOPIC = "RMQ_SYS_TRANS_HALF_TOPIC";

    /** One line for each kind of pending message, and for each count that is unknown. */
    final List<String> lines = new ArrayList<>();

    /** True if some messages are known to be pending. */
    boolean hasMessages;

    /** One line for each dead-letter topic that has messages, and that no consumer group reads. */
    final List<String> deadLetters = new ArrayList<>();

    /** False if there are none, or their number is unknown. */
    boolean hasDeadLetters;

    private final Set<String> consumedTopics = new HashSet<>();
    private final Context context;
    private final String address;

    Backlog(Context context, String address) {
        this.context = context;
        this.address = address;
        attempt(lines, "consumer lag", this::addConsumerLag);
        attempt(lines, "delayed messages", () -> addCount(delayed(), "delayed"));
        attempt(lines, "transactional messages", () -> addCount(transactional(), "transactional"));
        attempt(deadLetters, "dead letters", this::addDeadLetters);
    }

    private static void attempt(List<String> report, String subject, Runnable count) {
        try {
            count.run();
        } catch (Failure failure) {
            report.add(subject + " unknown: " + failure.getMessage());
        }
    }

    private void addCount(long count, String kind) {
        if (count > 0) {
            lines.add(count + " " + kind + (count == 1 ? " message pending" : " messages pending"));
            hasMessages = true;
        }
    }

    private void addConsumerLag() {
        List<String> groups = new ArrayList<>();
        context.forEachConsumerGroup(address, (group, config) -> groups.add(group));
        Map<String, Long> lags = new TreeMap<>();
        // The request for all groups at once omits queues that are readable but not writable.
        for (String group : groups) {
            Request request =
                    new Request(RequestCode.GET_CONSUME_STATS).with("consumerGroup", group);
            sumLag(group, member(context.fetch(address, request).json(), "offsetTable"), lags);
        }
        for (Map.Entry<String, Long> lag : lags.entrySet()) {
            lines.add(lag.getKey() + ": lag " + lag.getValue());
            hasMessages = true;
        }
    }

    private void sumLag(String group, Json offsetTable, Map<String, Long> lags) {
        for (Map.Entry<String, Json> queue : offsetTable.members().entrySet()) {
            long lag =
                    integer(queue.getValue(), "brokerOffset")
                            - integer(queue.getValue(), "consumerOffset");
            String topic = topicOf(queue.getKey());
            consumedTopics.add(topic);
            if (lag <= 0) {
                continue;
            }
            // RocketMQ's own consumer groups, such as CID_RMQ_SYS_REVIVE_GROUP, read these topics.
            if (!topic.startsWith("RMQ_SYS_") && !topic.startsWith("rmq_sys_")) {
                String key = "topic " + topic + ", consumer group " + group;
                lags.put(key, lags.getOrDefault(key, 0L) + lag);
            }
        }
    }

    /** The key of an offset table is a message queue, as a JSON object. */
    private String topicOf(String queue) {
        try {
            return member(Json.parse(queue), "topic").text("");
        } catch (IllegalArgumentException e) {
            throw Failure.malformed(address);
        }
    }

    /** The consumer lag already includes a topic that a consumer group reads. */
    private void addDeadLetters() {
        Map<String, Long> queueCounts = new TreeMap<>();
        context.forEachTopic(
                address,
                (topic, config) -> {
                    if (topic.startsWith("%DLQ%") && !consumedTopics.contains(topic)) {
                        queueCounts.put(topic, integer(config, "readQueueNums"));
                    }
                });
        for (Map.Entry<String, Long> topic : queueCounts.entrySet()) {
            long count = 0;
            for (int queue = 0; queue < topic.getValue(); queue++) {
                count += offset(RequestCode.GET_MAX_OFFSET, topic.getKey(), queue);
                count -= Math.max(0, offset(RequestCode.GET_MIN_OFFSET, topic.getKey(), queue));
            }
            if (count > 0) {
                String noun = count == 1 ? " unread dead letter" : " unread dead letters";
                deadLetters.add("topic " + topic.getKey() + ": " + count + noun);
                hasDeadLetters = true;
            }
        }
    }

    private long delayed() {
        Json stats =
                member(
                        context.fetch(address, new Request(RequestCode.GET_BROKER_RUNTIME_INFO))
                                .json(),
                        "table");
        Response config = context.call(address, new Request(RequestCode.GET_BROKER_CONFIG));
        if (Boolean.parseBoolean(config.property("timerRocksDBEnable"))) {
            throw new Failure(
                    address + " keeps timer messages in RocksDB, and does not count them");
        }
        long count = 0;
        // A timer message waits in a queue, and then in the timer wheel. RocketMQ 4 has neither.
        for (String key : new String[] {"timerOffsetBehind", "timerCongestNum"}) {
            count += Math.max(0, Context.integer(address, stats.get(key).text("0")));
        }
        int levels = context.setting(address, "messageDelayLevel").split(" ").length;
        for (int queue = 0; queue < levels; queue++) {
            // The value is "delivered,stored". RocketMQ 4 omits a level until its first delivery.
            String offsets = stats.get("scheduleMessageOffset_" + (queue + 1)).text(null);
            long delivered =
                    offsets == null
                            ? offset(RequestCode.GET_MIN_OFFSET, SCHEDULE_TOPIC, queue)
                            : Context.integer(address, offsets.split(",", 2)[0]);
            count +=
                    Math.max(
                            0,
                            offset(RequestCode.GET_MAX_OFFSET, SCHEDULE_TOPIC, queue)
                                    - Math.max(0, delivered));
        }
        return count;
    }

    /** Counts the half messages that the broker's transaction check has not passed yet. */
    private long transactional() {
        long stored = offset(RequestCode.GET_MAX_OFFSET, HALF_TOPIC, 0);
        if (stored <= 0) {
            return 0;
        }
        Request query = request(RequestCode.QUERY_CONSUMER_OFFSET, HALF_TOPIC, 0);
        Response checked =
                context.attempt(address, query.with("consumerGroup", "CID_RMQ_SYS_TRANS"));
        if (checked.code == Response.QUERY_NOT_FOUND) {
            return stored - offset(RequestCode.GET_MIN_OFFSET, HALF_TOPIC, 0);
        }
        return stored - integer(Context.successful(address, checked).fields, "offset");
    }

    private long offset(int code, String topic, int queue) {
        return integer(context.call(address, request(code, topic, queue)).fields, "offset");
    }

    private static Request request(int code, String topic, int queue) {
        return new Request(code).with("topic", topic).with("queueId", queue);
    }

    private long integer(Json object, String key) {
        return Context.integer(address, object.get(key).text(""));
    }

    private Json member(Json object, String key) {
        return Context.required(address, object.get(key));
    }
}
