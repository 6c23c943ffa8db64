package dev.rmq.broker.retention;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.Pod;
import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * What a master has decided about the holds of consumer groups. Each broker stores it, and replicas
 * copy it. Its times are Unix milliseconds.
 */
final class Releases {
    static final String BY_COMMAND = "command";

    private static final int MAX_EVENTS = 100;
    private static final long EVENT_MS = 7 * 86_400_000L;

    /** A consumer can keep a refused retry, with its count of local attempts, for this long. */
    private static final long SLOWED_MS = 600_000;

    private static final long MINUTE_MS = 60_000;

    /**
     * The sum of a group's offsets when it was released, by {@code topic@group}. For a dead-letter
     * topic, the offset of the first letter that is not discarded.
     */
    final Map<String, Long> offsets = new TreeMap<>();

    /**
     * The same for the groups that had lost messages to RocketMQ's own cleaner. They still hold.
     */
    final Map<String, Long> abandoned = new TreeMap<>();

    /** By {@code topic@group@queue}: a queue holds nothing while it has this offset, or -1. */
    final Map<String, Long> skipped = new TreeMap<>();

    /** The number of queues when a key appeared, while one of its queues has no offset. */
    final Map<String, Long> firstQueues = new TreeMap<>();

    /** Since when a group has had no consumer. */
    final Map<String, Long> idleSince = new TreeMap<>();

    /** Tells the next master to wait for the pulls of broadcast consumers. */
    boolean hasBroadcast;

    /** True until a master has looked for groups that lost messages to RocketMQ's own cleaner. */
    boolean isUpgrade;

    /** The text of the {@link GroupRules} of the last scan. */
    String rules = "";

    /** The minute in which a group's retry was last refused. */
    private final Map<String, Long> slowedAt = new TreeMap<>();

    private final Map<String, Map<String, Long>> tables = new TreeMap<>();
    private final List<Json> events = new ArrayList<>();
    private final Path file;
    private final LongSupplier wallClock;
    private String saved = "";

    /** A damaged file releases nothing. */
    Releases(Path file, boolean isNewStore, LongSupplier wallClock) throws IOException {
        this.file = file;
        this.wallClock = wallClock;
        tables.put("released", offsets);
        tables.put("abandoned", abandoned);
        tables.put("skipped", skipped);
        tables.put("queues", firstQueues);
        tables.put("idle", idleSince);
        tables.put("slowed", slowedAt);
        isUpgrade = !isNewStore && !Files.exists(file);
        if (!isUpgrade) {
            try {
                read(Json.parse(DurableFiles.read(file)));
            } catch (IllegalArgumentException e) {
                hasBroadcast = !isNewStore;
            }
        }
        save();
    }

    long now() {
        return wallClock.getAsLong();
    }

    synchronized void read(Json state) {
        tables.forEach((name, table) -> {
            table.clear();
            state.get(name).members().forEach((key, value) -> table.put(key, value.number(-1)));
        });
        events.clear();
        events.addAll(state.get("events").items());
        hasBroadcast = state.get("broadcast").isTrue();
        isUpgrade = state.get("upgrade").isTrue();
        rules = state.get("rules").text("");
    }

    /** Logs the end of a hold, keeps it for {@code rmq status}, and returns it. */
    synchronized Json record(String group, String topic, long messages, String cause) {
        Pod.AGENT.log(
                "released group %s from topic %s (cause: %s); messages given up: %d",
                group, topic, cause, messages);
        JsonObject event = JsonObject.of("time", now()).with("group", group).with("topic", topic);
        event.with("messages", messages).with("cause", cause);
        events.add(Json.parse(Json.write(event)));
        if (events.size() > MAX_EVENTS) {
            events.remove(0);
        }
        return events.get(events.size() - 1);
    }

    /** Returns the recent releases, oldest first. */
    synchronized List<Json> events() {
        List<Json> recent = new ArrayList<>(events);
        recent.removeIf(event -> now() - event.get("time").number(0) > EVENT_MS);
        return recent;
    }

    synchronized void markSlowed(String group) {
        slowedAt.put(group, now() / MINUTE_MS * MINUTE_MS);
    }

    synchronized boolean wasSlowed(String group) {
        slowedAt.values().removeIf(time -> now() - time > SLOWED_MS);
        return slowedAt.containsKey(group);
    }

    /** Writes any change to the file, and returns the file's content. */
    synchronized String save() {
        Map<String, Object> state = new TreeMap<>(tables);
        state.put("events", events);
        state.put("broadcast", hasBroadcast);
        state.put("upgrade", isUpgrade);
        state.put("rules", rules);
        String text = Json.write(state);
        if (!text.equals(saved)) {
            try {
                DurableFiles.write(file, text);
                saved = text;
            } catch (IOException e) {
                // The disk may be full, and only a deletion can change that.
                Pod.AGENT.log("cannot write " + file + ": " + e);
            }
        }
        return text;
    }
}
