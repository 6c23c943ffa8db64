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
 * Applies the declared topics and consumer groups, and exits when every server has them.
 *
 * <p>Each argument is {@code topic NAME QUEUES [TYPE|-] [PERMISSION] [pinned]}, {@code group NAME
 * [ordered] [retries=N]} or {@code absent topic|group NAME}. It never removes queues or narrows a
 * message type. BROKERS and NAMESRV_ADDR list addresses that start with the Pod's name.
 *
 * <p>The Job and the topic sync both run it. Only the sync deletes, because kubectl leaves the Jobs
 * of earlier values running, whereas a Deployment stops its old Pod first.
 */
final class Topics {
    private static final int DEADLINE_SECONDS = 600;
    private static final int RETRY_SECONDS = 2;

    /** Replicas copy their master's metadata every 10 s. */
    private static final int STALLED_SECONDS = 30;

    private static final String SYNTAX =
            "topic \\S+ \\d{1,9}( [A-Z-]+( [246])?)?( pinned)?"
                    + "|group \\S+( ordered)?( retries=\\d{1,9})?|absent (topic|group) \\S+";
    private static final String PINNED = " pinned";
    private static final String READ_WRITE = "6";
    private static final Json ABSENT = Json.parse("null");

    private final Context context;
    private final boolean isSync;
    private final Deletions deletions;
    private final Placement placement;
    private Revision revision;

    /** True once the sync has applied everything, and only has to record that. */
    private boolean isApplied;

    /** The argument for each name. It is split on use, which halves the heap for many topics. */
    private final Map<String, String> topics = new LinkedHashMap<>();

    private final Map<String, String> consumerGroups = new LinkedHashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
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

    Topics(Context context, boolean isSync) {
        this.context = context;
        this.isSync = isSync;
        deletions = new Deletions(context);
        placement = new Placement(context.addresses("BROKERS"));
    }

    int run(List<String> lines) {
        for (String line : lines) {
            if (!line.matches(SYNTAX)) {
                context.err.println("Not a declaration of a topic or consumer group: " + line);
                return Tools.USAGE;
            }
            String[] words = line.split(" ");
            if (words[0].equals("absent")) {
                deletions.add(words[1], words[2]);
            } else {
                (words[0].equals("topic") ? topics : consumerGroups).put(words[1], line);
            }
        }
        revision = new Revision(lines);
        long start = context.seconds();
        String printed = "";
        while (true) {
            boolean isLastPass = !isSync && context.seconds() - start > DEADLINE_SECONDS;
            int changesBefore = changes;
            String pending = String.join("; ", reconcileAll());
            if (revision.isSuperseded()) {
                context.out.println("Stopped, because later values are being applied.");
                return Tools.SUCCESS;
            }
            // Another pass verifies each change, because a failover may have lost it.
            if (pending.isEmpty() && changes == changesBefore) {
                if (!isSync || isApplied) {
                    break;
                }
                isApplied = true;
                warnings.forEach(context.out::println);
                continue;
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
        warnings.forEach(context.out::println);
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
    static String ownerOf(String pod) {
        return pod.replaceFirst("(-[^-.]*)?(\\..*)?$", "");
    }

    /** Makes one pass over all servers, and returns what is still pending. */
    private List<String> reconcileAll() {
        List<String> pending = new ArrayList<>();
        warnings.clear();
        behindSince.keySet().retainAll(behind);
        behind.clear();
        deletions.startPass();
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
            if (isSync) {
                deletions.deleteRoute(server, topic.text(""));
            }
        }
        if (!missing.isEmpty() && !isApplied) {
            throw new Failure(
                    server + " has no route for topic " + missing.iterator().next() + " yet");
        }
    }

    private void reconcile(String broker) {
        address = broker;
        brokerGroup = ownerOf(broker);
        isReplica = context.setting(broker, "brokerRole").equals("SLAVE");
        raiseVersionsIfStalled();

        // Each config is kept as JSON text, because trees would not fit into the heap.
        Map<String, String> groups = new LinkedHashMap<>();
        context.forEachConsumerGroup(
                broker,
                (name, config) -> {
                    if (consumerGroups.containsKey(name)
                            || name.equals(Revision.GROUP)
                            || deletions.hasGroup(name)) {
                        groups.put(name, config.toString());
                    }
                });
        long recorded = Revision.read(Json.parse(groups.getOrDefault(Revision.GROUP, "null")));
        boolean isDone = recorded == revision.id;
        // Only a deletion must not be repeated, so only then must the replicas record the end.
        if (isApplied && isReplica && deletions.isEmpty()) {
            return;
        }
        if (isSync) {
            record(recorded, isDone || isApplied ? revision.id : -revision.id);
        } else if (!isReplica && revision.observe(brokerGroup, recorded)) {
            return;
        }
        // A restarted sync must not repeat its changes: a deleted topic may exist again.
        if (isSync && (isDone || isApplied)) {
            context.forEachTopic(broker, (name, config) -> keep(name));
            placement.markKnown(brokerGroup);
            return;
        }

        Set<String> missingTopics = new LinkedHashSet<>(topics.keySet());
        List<String> unwantedTopics = new ArrayList<>();
        context.forEachTopic(
                broker,
                (name, config) -> {
                    if (missingTopics.remove(name)) {
                        reconcileTopic(name, config);
                    } else if (deletions.hasTopic(name)) {
                        unwantedTopics.add(name);
                    }
                });
        if (!isReplica) {
            placement.markKnown(brokerGroup);
        }
        String unplaced = null;
        for (String name : missingTopics) {
            if (!isPinned(name) || placement.belongs(name, brokerGroup)) {
                reconcileTopic(name, ABSENT);
            } else if (!placement.isKnown(name)) {
                unplaced = name;
            }
        }
        for (String name : consumerGroups.keySet()) {
            reconcileConsumerGroup(name, Json.parse(groups.getOrDefault(name, "null")));
        }

        if (isSync) {
            delete(groups.keySet(), unwantedTopics);
        } else if (!isReplica && !isDone && !deletions.isEmpty()) {
            throw new Failure(address + " waits for the deletions of the topic sync");
        }
        if (unplaced != null) {
            throw new Failure(address + " waits until every master is asked for topic " + unplaced);
        }
    }

    private boolean isPinned(String topic) {
        return topics.get(topic).endsWith(PINNED);
    }

    private void keep(String topic) {
        deletions.keepRoute(topic);
        if (!isReplica && topics.containsKey(topic) && isPinned(topic)) {
            placement.add(topic, brokerGroup);
        }
    }

    private void record(long recorded, long wanted) {
        if (recorded != wanted || mustRewriteConsumerGroup) {
            mustRewriteConsumerGroup = false;
            requireMaster("the revision of the values");
            context.call(address, Revision.write(wanted));
        }
    }

    private void delete(Set<String> groups, List<String> unwantedTopics) {
        // A group goes first, or its consumers would create its retry topic again.
        for (String name : groups) {
            if (deletions.hasGroup(name)) {
                apply(Deletions.ofGroup(name), "deleted", "consumer group " + name, "");
            }
        }
        for (String name : unwantedTopics) {
            apply(Deletions.ofTopic(name), "deleted", "topic " + name, "");
        }
        deletions.removeLeftovers(address, unwantedTopics);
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
        if (config.isPresent()
                && !isReplica
                && isPinned(name)
                && placement.add(name, brokerGroup)) {
            warnings.add(
                    "topic "
                            + name
                            + " is on several broker groups, so a failure of one can reorder its"
                            + " messages: see docs/topics.md");
        }
        String[] words = topics.get(name).replaceFirst(PINNED + "$", "").split(" ");
        long queues = Long.parseLong(words[2]);
        String type = words.length > 3 && !words[3].equals("-") ? words[3] : "";
        long currentQueues = config.get("writeQueueNums").number(0);
        String currentType = config.get("attributes").get("message.type").text("");
        String currentPermission = config.get("perm").text(READ_WRITE);
        String permission = words.length > 4 ? words[4] : currentPermission;

        Request update = topicRequest(name, config, queues).with("perm", permission);
        List<String> differences = new ArrayList<>();
        if (currentQueues < queues) {
            String previous = config.isPresent() ? " (was " + currentQueues + ")" : "";
            differences.add("queues: " + queues + previous);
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
            String single = permission.equals("2") ? "pub" : "sub";
            differences.add("allow: " + (permission.equals(READ_WRITE) ? "pubSub" : single));
        }
        if (!differences.isEmpty()) {
            apply(update, verb(config), "topic " + name, ", " + String.join(", ", differences));
        }

        if (currentQueues > queues) {
            warn(
                    name,
                    currentQueues + " queues",
                    queues,
                    "removing queues would strand their messages");
        }
        if (!isWidened && !currentType.isEmpty() && !type.isEmpty() && !currentType.equals(type)) {
            warn(name, "type " + currentType, type, "changing it would break existing clients");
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
        GroupUpdate update = new GroupUpdate(consumerGroups.get(name), config);
        if (update.isNeeded() || mustRewriteConsumerGroup) {
            mustRewriteConsumerGroup = false;
            apply(update.request(), verb(config), "consumer group " + name, update.details());
        }
    }

    private static String verb(Json config) {
        return config.isPresent() ? "updated" : "created";
    }

    private void apply(Request update, String verb, String object, String details) {
        requireMaster(verb.equals("deleted") ? "the deletion of " + object : object);
        context.call(address, update);
        changes++;
        context.out.println(brokerGroup + ": " + verb + " " + object + details);
    }

    /** A replica gets every change from its master. */
    private void requireMaster(String change) {
        if (isReplica) {
            behind.add(brokerGroup);
            behindSince.putIfAbsent(brokerGroup, context.seconds());
            throw new Failure(address + " has not replicated " + change + " yet");
        }
    }

    private void warn(String topic, String kept, Object declared, String reason) {
        if (!isReplica) {
            warnings.add(
                    String.format(
                            "%s: topic %s keeps %s instead of %s: %s",
                            brokerGroup, topic, kept, declared, reason));
        }
    }
}
