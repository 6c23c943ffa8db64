package dev.rmq.retention;

import dev.rmq.agent.json.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Publishes the state for {@code rmq status}, as a key of the broker's running config. */
final class Report {
    /** More holds are not listed. */
    static final int MAX_ITEMS = 20;

    private static final String KEY = "rmqRetention";

    private final Retention retention;
    private final Properties settings;

    /** Adds the key now. Later, a new key could break a concurrent listing of the config. */
    Report(Retention retention, Properties settings) {
        this.retention = retention;
        this.settings = settings;
        publish();
    }

    /** Returns the share of the log's room that a hold keeps. At 100, sends are rejected. */
    static long percent(Hold hold, Disk disk) {
        return Math.max(0, disk.logEnd - hold.position) * 100 / disk.room();
    }

    static List<Hold> largest(Cleaner cleaner) {
        List<Hold> holds = cleaner.holds;
        return holds.subList(0, Math.min(MAX_ITEMS, holds.size()));
    }

    void publish() {
        Map<String, Object> state = new TreeMap<>();
        state.put(
                "checkedAt",
                System.currentTimeMillis() - (Retention.now() - retention.succeededAt));
        state.put("pod", Retention.POD);
        state.put("namespace", String.valueOf(System.getenv("POD_NAMESPACE")));
        state.put("failure", retention.failure);
        state.put("rejection", retention.gate.reason);
        Cleaner cleaner = retention.cleaner;
        if (cleaner != null) {
            List<Object> holds = new ArrayList<>();
            for (Hold hold : largest(cleaner)) {
                Map<String, Object> item = new TreeMap<>();
                item.put("kind", hold.kind);
                item.put("group", hold.group);
                item.put("topic", hold.topic);
                item.put("percent", percent(hold, retention.disk));
                item.put("storedAt", hold.storedAt);
                holds.add(item);
            }
            state.put("holds", holds);
            state.put("transactionSince", cleaner.transactions.openSince);
        }
        // Clients parse the config as a properties file, in which a backslash is an escape.
        settings.setProperty(KEY, Json.write(state).replaceAll("\\\\(u....|.)", " "));
    }
}
