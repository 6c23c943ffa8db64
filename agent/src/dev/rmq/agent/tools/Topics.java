package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The Job that creates topics and consumer groups, and exits when every server has them.
 *
 * <p>Each argument is {@code topic NAME QUEUES [TYPE|-] [PERMISSION]} or {@code group NAME
 * [ordered]}. The Job never removes queues or narrows a message type. BROKERS and NAMESRV_ADDR list
 * addresses that start with the Pod's name.
 */
final class Topics {
    private static final int DEADLINE_SECONDS = 600;
    private static final int RETRY_SECONDS = 2;

    /** Replicas copy their master's metadata every 10 s. */
    private static final int STALLED_SECONDS = 30;

    private static final String READ_WRITE = "6";
    private static final String ORDERED = "consumeMessageOrderly";

    private final Context context;

    /** The argument for each name. It is split on use, which halves the heap for many topics. */
    private final Map<String, String> topics = new LinkedHashMap<>();

    private final Map<String, String> consumerGroups = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private int changes;

    /** For each broker group, when one of its replicas was first found to lack an object. */
    private final Map<String, Long> behindSince = new LinkedHashMap<>();

    /** The broker groups in which the current pass found such a replica. */
    private final Set<String> behind = new LinkedHashSet<>();

    /** The broker that is being reconciled. */
    private String address;

    private String brokerGroup;
    private boolean isReplica;
    private boolean mustRewriteConsumerGroup;

    Topics(Context context) {
        this.context = context;
    }

    int run(List<String> lines) {
        for (String line : lines) {
            if (!line.matches("topic \\S+ \\d{1,9}( \\S+( [246])?)?|group \\S+( ordered)?")) {
                context.err.println(
                        "Expected `topic NAME QUEUES [TYPE] [2|4|6]` or `group NAME [ordered]`: "
                                + line);
                return Tools.USAGE;
            }
            (line.startsWith("topic") ? topics : consumerGroups).put(line.split(" ")[1], line);
        }
        long start = context.seconds();
        String printed = "";
        while (true) {
            boolean isLastPass = context.seconds() - start > DEADLINE_SECONDS;
            int changesBefore = changes;
            String pending = String.join("; ", reconcileAll());
            // Another pass verifies each change, because a failover may have lost it.
            if (pending.isEmpty() && changes == changesBefore) {
                break;
            }
            if (!pending.isEmpty() && !pending.equals(printed)) {
                context.out.println("Waiting: " + pending);
            }
            printed = pending;
            if (isLastPass) {
                printTimeout();
                return Tools.FAILURE;
            }
            context.sleep(RETRY_SECONDS);
        }
        for (String warning : warnings) {
            context.out.println(warning);
        }
        if (changes == 0) {
            context.out.println("No changes were needed.");
        }
        context.out.println("All topics and consumer groups exist on every broker.");
        return Tools.SUCCESS;
    }

    private void printTimeout() {
        context.out.printf(
                "FAILED: timed out after 10 minutes. Completed changes are kept. Check the"
                    + " brokers:%n  kubectl -n %1$s get pods -l"
                    + " app.kubernetes.io/component=broker%nKubernetes retries this Job six times."
                    + " After that, delete it and apply the manifests again:%n  kubectl -n %1$s"
                    + " delete job %2$s%n",
                context.variable("POD_NAMESPACE"), ownerOf(context.variable("POD_NAME")));
    }

    /** Returns the name of the Job or StatefulSet, given a Pod's name or address. */
    private static String ownerOf(String pod) {
        return pod.replaceFirst("(-[^-.]*)?(\\..*)?$", "");
    }

    /** Makes one pass over all servers, and returns what is still pending. */
    private List<String> reconcileAll() {
        List<String> pending = new ArrayList<>();
        warnings.clear();
        behindSince.keySet().retainAll(behind);
        behind.clear();
        for (String broker : context.addresses("BROKERS")) {
            try {
                reconcile(broker);
            } catch (Failure failure) {
                pending.add(withPodName(failure));
            }
        }
        if (!pending.isEmpty()) {
            return pending;
        }
        for (String server : context.addresses("NAMESRV_ADDR")) {
            try {
                requireRoutes(server);
            } catch (Failure failure) {
                pending.add(withPodName(failure));
            }
        }
        return pending;
    }

    /** Shortens the address at the start of the message. */
    private static String withPodName(Failure failure) {
        return failure.getMessage().replaceFirst("^([^. ]*)\\S*", "$1");
    }

    private void requireRoutes(String server) {
        Json body =
                context.fetch(server, new Request(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER))
                        .json();
        Set<String> missing = new LinkedHashSet<>(topics.keySet());
        for (Json topic : Context.required(server, body.get("topicList")).items()) {
            missing.remove(topic.text(""));
        }
        if (!missing.isEmpty()) {
            throw new Failure(
                    server + " has no route for topic " + missing.iterator().next() + " yet");
        }
    }

    private void reconcile(String broker) {
        address = broker;
        brokerGroup = ownerOf(broker);
        isReplica = context.setting(broker, "brokerRole").equals("SLAVE");
        raiseVersionsIfStalled();
        Json absent = Json.parse("null");

        Set<String> missingTopics = new LinkedHashSet<>(topics.keySet());
        context.forEachTopic(
                broker,
                (name, config) -> {
                    if (missingTopics.remove(name)) {
                        reconcileTopic(name, config);
                    }
                });
        for (String name : missingTopics) {
            reconcileTopic(name, absent);
        }

        Set<String> missingGroups = new LinkedHashSet<>(consumerGroups.keySet());
        context.forEachConsumerGroup(
                broker,
                (name, config) -> {
                    if (missingGroups.remove(name)) {
                        reconcileConsumerGroup(name, config);
                    }
                });
        for (String name : missingGroups) {
            reconcileConsumerGroup(name, absent);
        }
    }

    /**
     * A master reads a table and its version in two steps. A replica can therefore get an old table
     * with the new version, and then ignores the master's table until the version changes.
     */
    private void raiseVersionsIfStalled() {
        long now = context.seconds();
        boolean isStalled =
                !isReplica && now - behindSince.getOrDefault(brokerGroup, now) >= STALLED_SECONDS;
        mustRewriteConsumerGroup = isStalled;
        if (isStalled) {
            behindSince.remove(brokerGroup);
            context.out.println(brokerGroup + ": a replica is stalled; forcing a metadata sync");
            // Rewriting an unchanged topic has no effect, but this raises the topic table's
            // version.
            String line = "brokerPermission=" + context.setting(address, "brokerPermission");
            context.call(address, new Request(RequestCode.UPDATE_BROKER_CONFIG, line));
        }
    }

    private void reconcileTopic(String name, Json config) {
        String[] words = topics.get(name).split(" ");
        long queues = Long.parseLong(words[2]);
        String type = words.length > 3 && !words[3].equals("-") ? words[3] : "";
        long currentQueues = config.get("writeQueueNums").number(0);
        String currentType = config.get("attributes").get("message.type").text("");
        String currentPermission = config.get("perm").text(READ_WRITE);
        String permission = words.length > 4 ? words[4] : currentPermission;

        Request update = topicRequest(name, config, queues).with("perm", permission);
        List<String> differences = new ArrayList<>();
        if (currentQueues < queues) {
            differences.add(
                    "queues: "
                            + queues
                            + (config.isPresent() ? " (was " + currentQueues + ")" : ""));
        }
        // An existing topic without a type already accepts normal messages.
        boolean isWidened = type.equals("MIXED") && !currentType.equals(type);
        if (isWidened
                || currentType.isEmpty()
                        && !type.isEmpty()
                        && !(config.isPresent() && type.equals("NORMAL"))) {
            update.with("attributes", "+message.type=" + type);
            differences.add("type: " + type);
        }
        if (!permission.equals(currentPermission)) {
            differences.add(
                    "allow: "
                            + (permission.equals(READ_WRITE)
                                    ? "pubSub"
                                    : permission.equals("2") ? "pub" : "sub"));
        }
        if (!differences.isEmpty()) {
            apply(update, config, "topic " + name, ", " + String.join(", ", differences));
        }

        if (currentQueues > queues) {
            warn(
                    name,
                    currentQueues
                            + " queues instead of "
                            + queues
                            + ": removing queues would strand their messages");
        }
        if (!isWidened && !currentType.isEmpty() && !type.isEmpty() && !currentType.equals(type)) {
            warn(
                    name,
                    "type "
                            + currentType
                            + " instead of "
                            + type
                            + ": changing it would break existing clients");
        }
    }

    /** An update replaces every setting, so the request repeats the current ones. */
    private static Request topicRequest(String name, Json config, long queues) {
        return new Request(RequestCode.UPDATE_AND_CREATE_TOPIC)
                .with("topic", name)
                .with("defaultTopic", "TBW102")
                .with("readQueueNums", Math.max(queues, config.get("readQueueNums").number(0)))
                .with("writeQueueNums", Math.max(queues, config.get("writeQueueNums").number(0)))
                .with("order", config.get("order").isTrue())
                .with("topicFilterType", config.get("topicFilterType").text("SINGLE_TAG"))
                .with("topicSysFlag", config.get("topicSysFlag").number(0));
    }

    private void reconcileConsumerGroup(String name, Json config) {
        boolean isOrdered = consumerGroups.get(name).split(" ").length > 2;
        // RocketMQ 4 has no such key, so there is nothing to update.
        boolean mustOrder = isOrdered && config.get(ORDERED).text("").equals("false");
        if (config.isPresent() && !mustOrder && !mustRewriteConsumerGroup) {
            return;
        }
        mustRewriteConsumerGroup = false;
        Map<String, Object> body = new LinkedHashMap<>(config.members());
        body.put("groupName", name);
        // In a request, attributes are a list of changes. An empty list keeps the current ones.
        body.replace("attributes", Json.parse("{}"));
        if (isOrdered) {
            body.put(ORDERED, true);
        }
        Request update =
                new Request(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, Json.write(body));
        apply(update, config, "consumer group " + name, isOrdered ? ", ordered" : "");
    }

    private void apply(Request update, Json config, String object, String details) {
        if (isReplica) {
            behind.add(brokerGroup);
            behindSince.putIfAbsent(brokerGroup, context.seconds());
            throw new Failure(address + " has not replicated " + object + " yet");
        }
        context.call(address, update);
        changes++;
        context.out.println(
                brokerGroup
                        + (config.isPresent() ? ": updated " : ": created ")
                        + object
                        + details);
    }

    private void warn(String topic, String kept) {
        if (!isReplica) {
            warnings.add(brokerGroup + ": topic " + topic + " keeps " + kept);
        }
    }
}
