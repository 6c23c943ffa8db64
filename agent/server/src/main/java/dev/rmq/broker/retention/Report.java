package dev.rmq.broker.retention;

import dev.rmq.agent.EventLoop;
import dev.rmq.agent.Pod;
import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tells the operator about the state: in the log, and in a key of the running config. */
final class Report {
    /** More holds are not listed. */
    static final int MAX_ITEMS = 20;

    private static final int MAX_IDLE_GROUPS = 100;

    private static final String KEY = "rmqRetention";

    /** The log warns of a hold from this share of the room, at each further tenth, and hourly. */
    private static final int WARNING_PERCENT = 50;

    private static final long WARNING_MS = 3_600_000;

    /** A push consumer that works has committed all but its last pulls. */
    private static final int UNCOMMITTED_MESSAGES = 100;

    private static final String NEXT_STEP = " Run `rmq status` for the next step.";

    private final Retention retention;
    private final Parts parts;
    private final Properties settings;
    private boolean wasRejecting;
    private long warnedTenths;
    private long warnedAt;
    private Set<String> slowed = Collections.emptySet();

    Report(Retention retention, Properties settings) {
        this.retention = retention;
        this.settings = settings;
        parts = retention.parts;
    }

    /** Returns the share of the log's room that a hold keeps. At 100, sends are rejected. */
    static long percent(Hold hold, Disk disk) {
        return Math.max(0, disk.logEnd - hold.position) * 100 / disk.room();
    }

    static List<Hold> largest(Cleaner cleaner) {
        List<Hold> holds = cleaner.holds;
        return holds.subList(0, Math.min(MAX_ITEMS, holds.size()));
    }

    private Hold oldest() {
        Cleaner cleaner = retention.cleaner;
        List<Hold> holds = cleaner == null ? Collections.emptyList() : cleaner.holds;
        return holds.isEmpty() ? null : holds.get(0);
    }

    /** Returns the error that producers get from a full broker. */
    String rejection() {
        Room room = parts.admission.room;
        Disk disk = room.disk;
        Hold oldest = oldest();
        String cause;
        if (disk.isMostlyOtherData()) {
            cause = "mostly with other data than messages. Free space, or expand the volume.";
        } else if (!retention.failure.isEmpty()) {
            cause = "and no file can be deleted: " + retention.failure + ".";
        } else if (oldest != null && oldest.position < retention.log.lastFileStart()) {
            cause = "and holds " + oldest + ".";
        } else {
            cause = "with messages that are about to be deleted.";
        }
        long percent = Math.max(disk.used, disk.gate()) * 100 / disk.size;
        return "The disk of " + room.pod + " is " + percent + "% full, " + cause + NEXT_STEP;
    }

    void publish(boolean isRejecting) {
        String rejection = isRejecting ? rejection() : "";
        logChanges(rejection);
        Map<String, Object> state = new TreeMap<>();
        state.put(
                "checkedAt",
                System.currentTimeMillis() - (EventLoop.now() - retention.succeededAt));
        state.put("pod", Retention.POD);
        state.put("namespace", String.valueOf(System.getenv("POD_NAMESPACE")));
        state.put("failure", retention.failure);
        state.put("rejection", rejection);
        Cleaner cleaner = retention.cleaner;
        if (cleaner != null) {
            state.put("holds", holds(cleaner));
            state.put("transactionSince", retention.transactions.openSince);
            state.put("idle", idle(cleaner));
            state.put("idleCount", cleaner.idleCounts.size());
            state.put("releases", parts.releases.events());
            state.put("slowed", slowed);
            state.put("waitingSince", retention.reserve.waitingSince());
            state.put(
                    "otherPercent",
                    Math.max(0, retention.disk.otherData()) * 100 / retention.disk.size);

            List<Object> rejected = new ArrayList<>();
            parts.groups
                    .rejected()
                    .forEach((group, time) ->
                            rejected.add(JsonObject.of("group", group).with("time", time)));
            state.put("rejected", rejected);
            List<Object> stranded = new ArrayList<>();
            cleaner.strayCounts.forEach((key, count) ->
                    stranded.add(
                            JsonObject.of("group", Readers.group(key))
                                    .with("topic", Readers.topic(key))
                                    .with("messages", count)));
            state.put("stranded", stranded.subList(0, Math.min(MAX_ITEMS, stranded.size())));
        }
        // Clients parse the config as a properties file, in which a backslash is an escape.
        settings.setProperty(KEY, Json.write(state).replaceAll("\\\\(u....|.)", " "));
    }

    private void logChanges(String rejection) {
        if (wasRejecting == rejection.isEmpty()) {
            wasRejecting = !wasRejecting;
            Pod.AGENT.log(
                    wasRejecting
                            ? "rejecting new messages: " + rejection
                            : "accepting new messages again");
        }
        Set<String> previous = slowed;
        slowed = parts.admission.pacer.slowedGroups();
        for (String group : slowed) {
            if (!previous.contains(group)) {
                Pod.AGENT.log("warning: slowing the retries of consumer group " + group + ".");
            }
        }

        Hold oldest = oldest();
        long percent = oldest == null ? 0 : Math.min(100, percent(oldest, retention.disk));
        if (percent < WARNING_PERCENT - 10 || EventLoop.now() - warnedAt > WARNING_MS) {
            warnedTenths = 0;
        }
        if (percent >= WARNING_PERCENT && percent / 10 > warnedTenths) {
            warnedTenths = percent / 10;
            warnedAt = EventLoop.now();
            Pod.AGENT.log(
                    "warning: %s hold %d%% of the room; new messages are rejected at 100%%.%s",
                    oldest, percent, NEXT_STEP);
        }
    }

    private List<Object> holds(Cleaner cleaner) {
        List<Object> holds = new ArrayList<>();
        for (Hold hold : largest(cleaner)) {
            holds.add(
                    JsonObject.of("kind", hold.kind)
                            .with("group", hold.group)
                            .with("topic", hold.topic)
                            .with("percent", percent(hold, retention.disk))
                            .with("storedAt", hold.storedAt)
                            .with("state", state(hold)));
        }
        return holds;
    }

    private String state(Hold hold) {
        if (!hold.kind.equals(Hold.UNREAD) && !hold.kind.equals(Hold.UNACKNOWLEDGED)) {
            return "";
        }
        if (slowed.contains(hold.group)) {
            return "retrying";
        }
        boolean isConnected = parts.activity.isConnected(hold.group);
        if ((hold.isStalled || !isConnected) && parts.activity.hasBroadcast(hold.group)) {
            return "broadcast";
        }
        if (!isConnected) {
            return "absent";
        }
        boolean isFarAhead = hold.uncommitted > UNCOMMITTED_MESSAGES;
        return hold.isStalled ? isFarAhead ? "uncommitted" : "stalled" : "";
    }

    private List<Object> idle(Cleaner cleaner) {
        Map<String, Long> counts = cleaner.idleCounts;
        Map<String, Long> since;
        synchronized (parts.releases) {
            since = new TreeMap<>(parts.releases.idleSince);
        }
        since.keySet().retainAll(counts.keySet());
        return since.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .limit(MAX_IDLE_GROUPS)
                .map(group ->
                        JsonObject.of("group", group.getKey())
                                .with("since", group.getValue())
                                .with("messages", counts.get(group.getKey())))
                .collect(Collectors.toList());
    }
}
