package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Reads the consumer groups of one master.
 *
 * <p>It sends small requests for each group. GET_BROKER_CONSUME_STATS would return all groups at
 * once, but that response can exceed the frame limit and this JVM's heap.
 */
final class ConsumerScan {
    private static final Pattern SYSTEM_GROUP =
            Pattern.compile(
                    "CID_RMQ_SYS_.*|CID_ONSAPI_(OWNER|PERMISSION|PULL)|CID_ONS-HTTP-PROXY"
                        + "|CID_DefaultHeartBeatSyncerTopic.*|(TOOLS|SCHEDULE|FILTERSRV|__MONITOR)_CONSUMER|SELF_TEST_C_GROUP");

    private static final int MAX_CLIENT_REQUESTS = 2_000;

    /** A consumer that does not respond occupies one of the broker's admin threads for 10 s. */
    private static final int MAX_CLIENT_TIMEOUTS = 4;

    /** A healthy consumer can leave a younger message uncommitted. */
    private static final long STALE_MS = 10_000;

    /** The age from which a backlog is old, and until which a retry is recent. */
    private static final long OVERDUE_MS = 300_000;

    private final Servers servers;
    private final Broker master;
    private final ConsumerGroups groups;
    private final Set<String> silentClients = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> firstRecentOffsets = new ConcurrentHashMap<>();
    private final AtomicInteger clientRequests = new AtomicInteger();
    private final AtomicInteger clientTimeouts = new AtomicInteger();

    ConsumerScan(Servers servers, Broker master, ConsumerGroups groups) {
        this.servers = servers;
        this.master = master;
        this.groups = groups;
    }

    void run() {
        List<GroupView> views =
                servers.ask(call(Query.GET_ALL_SUBSCRIPTIONGROUP_CONFIG), this::readGroups);
        if (views == null) {
            return;
        }
        servers.tasks.forEach(views, this::sample);
        long sampledAt = servers.tasks.elapsed();
        master.hasConsumerStats =
                views.stream().allMatch(view -> view.lag != null && view.deadLetters != null);
        // If time runs out, the groups with the most lag have been examined.
        views.sort(Comparator.comparingLong(view -> view.lag == null ? 0 : -view.lag));
        servers.tasks.forEach(views, this::examineLag);
        askClients(views);
        views.removeIf(view -> view.queues.isEmpty() && !needsFlow(view));
        if (!views.isEmpty()) {
            Timing timing = servers.timing;
            boolean isSuspect =
                    views.stream()
                            .anyMatch(view -> looksStalled(view, STALE_MS) || needsFlow(view));
            servers.tasks.sleepUntil(
                    sampledAt + (isSuspect ? timing.commitInterval : timing.sampleInterval));
            servers.ask(
                    call(Query.GET_ALL_CONSUMER_OFFSET), response -> readProgress(views, response));
            views.removeIf(view -> !needsFlow(view));
            servers.tasks.forEach(views, this::sampleAgain);
        }
    }

    private List<GroupView> readGroups(Response response) {
        List<GroupView> views = new ArrayList<>();
        Json.forEachMember(
                response.body,
                "subscriptionGroupTable",
                (name, config) -> {
                    if (!SYSTEM_GROUP.matcher(name).matches()) {
                        views.add(new GroupView(name.intern(), master));
                    }
                });
        return views;
    }

    private void sample(GroupView view) {
        view.lag =
                servers.ask(call(Query.GET_CONSUME_STATS).forGroup(view.name), view::readOffsets);
        view.connections =
                servers.ask(
                        call(Query.GET_CONSUMER_CONNECTION_LIST).forGroup(view.name),
                        view::readConnections);
        view.deadLetters =
                servers.ask(
                        call(Query.GET_TOPIC_STATS_INFO).with("topic", "%DLQ%" + view.name),
                        view::readDeadLetters);
        groups.add(view);
    }

    private void sampleAgain(GroupView view) {
        GroupView later = new GroupView(view.name, master);
        if (servers.ask(call(Query.GET_CONSUME_STATS).forGroup(view.name), later::readOffsets)
                == null) {
            master.hasConsumerStats = false;
        } else {
            view.laterTotals = later.totals;
        }
    }

    private static boolean needsFlow(GroupView view) {
        return looksStalled(view, OVERDUE_MS)
                || view.lastRetry > System.currentTimeMillis() - OVERDUE_MS;
    }

    private void examineLag(GroupView view) {
        Map<String, LaggingQueue> topics = new TreeMap<>();
        view.queues.forEach(queue -> topics.put(queue.topic, queue));
        boolean mayUseProxy =
                master.isVersion5() && view.connections != null && view.connections.isEmpty();
        topics.forEach((topic, queue) -> {
            servers.ask(
                    call(Query.QUERY_CONSUME_TIME_SPAN).forGroup(view.name).with("topic", topic),
                    response -> readTimeSpans(view, topic, response));
            if (mayUseProxy && !view.hasUnregisteredConsumer) {
                findUnregisteredConsumer(view, queue);
            }
        });
    }

    private static GroupView readTimeSpans(GroupView view, String topic, Response response) {
        for (Json span : response.json().get("consumeTimeSpanSet").required().items()) {
            long id = span.get("messageQueue").get("queueId").integer();
            for (LaggingQueue queue : view.queues) {
                if (queue.id == id && queue.topic.equals(topic)) {
                    queue.readTimeSpan(span, response.wallClock);
                }
            }
        }
        return view;
    }

    /**
     * Consumers behind a proxy do not register with the broker. But the broker remembers the
     * subscription of a POP request for ten minutes, and includes it in this response.
     */
    private void findUnregisteredConsumer(GroupView view, LaggingQueue queue) {
        // The response has a body only if the index exists. It lists no entry, because the count is
        // 0.
        Call call =
                call(Query.QUERY_CONSUME_QUEUE)
                        .forGroup(view.name)
                        .with("topic", queue.topic)
                        .with("queueId", queue.id)
                        .with("index", queue.consumerOffset + queue.lag - 1)
                        .with("count", 0);
        Boolean isPolled =
                servers.ask(call, response -> response.json().get("subscriptionData").isPresent());
        view.hasUnregisteredConsumer = Boolean.TRUE.equals(isPolled);
        if (isPolled == null) {
            // An empty list would claim that the group has no consumer.
            view.connections = null;
        }
    }

    private void askClients(List<GroupView> views) {
        List<Runnable> requests = new ArrayList<>();
        for (GroupView view : views) {
            Set<String> ids = view.clientIds();
            // A single client without lag can be neither inconsistent nor stalled.
            boolean isNeeded = ids.size() > 1 || !view.queues.isEmpty();
            for (String id : ids) {
                if (view.isBroadcasting() || isNeeded && groups.claim(view.name, id)) {
                    requests.add(() -> askClient(view, id));
                }
            }
        }
        servers.tasks.forEach(requests, Runnable::run);
    }

    private void askClient(GroupView view, String id) {
        Call call =
                call(Query.GET_CONSUMER_RUNNING_INFO)
                        .forGroup(view.name)
                        .with("clientId", id)
                        .with("jstackEnable", false);
        if (silentClients.contains(id)) {
            servers.failures.add(call, "skipped", "the client did not respond to another request");
        } else if (clientTimeouts.get() >= MAX_CLIENT_TIMEOUTS) {
            servers.failures.add(call, "skipped", "too many clients did not respond");
        } else if (clientRequests.incrementAndGet() > MAX_CLIENT_REQUESTS) {
            servers.failures.add(
                    call, "skipped", "the limit is " + MAX_CLIENT_REQUESTS + " clients per master");
        } else {
            ClientReport report = servers.ask(call, ClientReport::new);
            if (report != null) {
                groups.addReport(call.consumerGroup, id, report);
                if (view.isBroadcasting()) {
                    countOverdue(view, id, call.response.json().get("mqTable"));
                }
            } else if (call.isLate) {
                silentClients.add(id);
                clientTimeouts.incrementAndGet();
            }
        }
    }

    /** Only a broadcasting client knows its offsets. Counts the old messages that follow them. */
    private void countOverdue(GroupView view, String id, Json assigned) {
        long overdue = 0;
        for (Map.Entry<String, Json> entry : assigned.members().entrySet()) {
            Json queue = Json.parse(entry.getKey());
            if (!queue.get("brokerName").text("").equals(master.group)) {
                continue;
            }
            Long firstRecent =
                    firstRecentOffsets.computeIfAbsent(
                            entry.getKey(), key -> findFirstRecent(queue));
            long offset = entry.getValue().get("commitOffset").number(-1);
            if (entry.getValue().get("cachedMsgCount").number(0) > 0) {
                offset = entry.getValue().get("cachedMsgMinOffset").number(-1);
            }
            if (firstRecent == null || offset < 0 && firstRecent > 0) {
                return;
            }
            overdue += Math.max(0, firstRecent - Math.max(0, offset));
        }
        view.overdue.put(id, overdue);
    }

    private Long findFirstRecent(Json queue) {
        Call call =
                call(Query.SEARCH_OFFSET_BY_TIMESTAMP)
                        .with("topic", queue.get("topic").text(""))
                        .with("queueId", queue.get("queueId").number(0))
                        .with("timestamp", System.currentTimeMillis() - OVERDUE_MS);
        return servers.ask(call, response -> response.fields.get("offset").integer());
    }

    private static boolean looksStalled(GroupView view, long millis) {
        long limit = System.currentTimeMillis() - millis;
        return (view.hasUnregisteredConsumer || !view.clientIds().isEmpty())
                && view.queues.stream()
                        .anyMatch(queue ->
                                queue.oldestUnconsumed != null && queue.oldestUnconsumed < limit);
    }

    private static List<GroupView> readProgress(List<GroupView> views, Response response) {
        Map<String, List<LaggingQueue>> byKey = new HashMap<>();
        for (GroupView view : views) {
            for (LaggingQueue queue : view.queues) {
                byKey.computeIfAbsent(queue.topic + "@" + view.name, key -> new ArrayList<>())
                        .add(queue);
            }
        }
        Json.forEachMember(
                response.body,
                "offsetTable",
                (key, offsets) -> {
                    for (LaggingQueue queue : byKey.getOrDefault(key, Collections.emptyList())) {
                        // The first sample also reports an offset that was never committed as 0.
                        queue.hasProgressed =
                                Math.max(0, offsets.get(Long.toString(queue.id)).number(0))
                                        != queue.consumerOffset;
                    }
                });
        return views;
    }

    private Call call(Query query) {
        return new Call(master.address, query);
    }
}
