package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The consumer groups of all masters. */
final class ConsumerGroups {
    private final Map<String, List<GroupView>> views = new TreeMap<>();
    private final Map<String, ClientReport> reports = new HashMap<>();
    private final Set<String> claimed = new HashSet<>();

    synchronized void add(GroupView view) {
        List<GroupView> known = views.computeIfAbsent(view.name, name -> new ArrayList<>());
        if (view.isNotable() || view.connections == null) {
            known.add(view);
        }
    }

    /** Returns true only for the first caller, so that each client is asked through one master. */
    synchronized boolean claim(String group, String clientId) {
        return claimed.add(group + " " + clientId);
    }

    synchronized void addReport(String group, String clientId, ClientReport report) {
        reports.put(group + " " + clientId, report);
    }

    int count() {
        return views.size();
    }

    /** Writes the groups that lag or have clients, one at a time to limit memory use. */
    void write(Writer out) throws IOException {
        String separator = "";
        for (Map.Entry<String, List<GroupView>> group : views.entrySet()) {
            if (group.getValue().stream().anyMatch(GroupView::isNotable)) {
                out.write(separator + Json.write(toJson(group.getKey(), group.getValue())));
                separator = ",";
            }
        }
    }

    private Map<String, Object> toJson(String name, List<GroupView> all) {
        // If a broker group has two masters, the stale one has the older consumer offsets.
        Map<String, GroupView> current = new TreeMap<>();
        all.sort(
                Comparator.comparing(
                        view -> view.lag, Comparator.nullsLast(Comparator.<Long>naturalOrder())));
        all.forEach(view -> current.putIfAbsent(view.master.group, view));
        JsonObject group = JsonObject.of("name", name);
        List<LaggingQueue> queues = new ArrayList<>();
        List<Object> clients = new ArrayList<>();
        Long lag = null;
        boolean areClientsKnown = true;
        for (GroupView view : current.values()) {
            group.with("consumeType", view.consumeType).with("messageModel", view.messageModel);
            if (view.hasUnregisteredConsumer) {
                group.with("hasUnregisteredConsumer", true);
            }
            if (view.lag != null) {
                lag = view.lag + (lag == null ? 0 : lag);
            }
            queues.addAll(view.queues);
            if (view.connections == null) {
                areClientsKnown = false;
            } else {
                view.connections.forEach(connection -> clients.add(toJson(view, connection)));
            }
        }
        addFailuresAndFlow(group, current.values());
        return group.with("lag", lag)
                .with(
                        "queues",
                        lag == null
                                ? null
                                : LaggingQueue.select(queues, LaggingQueue.WORST_FIRST).stream()
                                        .map(LaggingQueue::toJson)
                                        .collect(Collectors.toList()))
                .with("clients", areClientsKnown || !clients.isEmpty() ? clients : null);
    }

    private static void addFailuresAndFlow(JsonObject group, Iterable<GroupView> views) {
        Totals flow = new Totals();
        long deadLetters = 0;
        long newest = 0;
        for (GroupView view : views) {
            if (view.laterTotals != null) {
                flow.addChange(view.totals, view.laterTotals);
                group.with("flow", flow.toJson());
            }
            deadLetters += view.deadLetters == null ? 0 : view.deadLetters;
            newest = Math.max(newest, view.newestDeadLetter);
        }
        if (deadLetters > 0) {
            group.with("deadLetters", deadLetters).with("newestDeadLetter", newest);
        }
    }

    private Map<String, Object> toJson(GroupView view, String[] connection) {
        JsonObject client =
                JsonObject.of("id", connection[0])
                        .with("address", connection[1])
                        .with("brokerGroup", view.master.group)
                        .with("language", connection[2])
                        .with("overdue", view.overdue.get(connection[0]));
        ClientReport report = reports.get(view.name + " " + connection[0]);
        if (report != null) {
            client.with("subscriptions", report.subscriptions)
                    .with("queues", report.queuesOn(view.master.group));
        }
        return client;
    }
}
