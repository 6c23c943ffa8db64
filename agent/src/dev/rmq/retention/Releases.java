package dev.rmq.retention;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.json.Json;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The groups that no longer hold a topic. Each broker stores them, and replicas copy them. */
final class Releases {
    /**
     * The sum of a group's offsets when it was released, by {@code topic@group}. For a dead-letter
     * topic, the offset of the first letter that is not discarded.
     */
    final Map<String, Long> offsets = new TreeMap<>();

    /** Tells the next master to wait for the pulls of broadcast consumers. */
    boolean hasBroadcast;

    /** True until a master has looked for groups that lost messages to RocketMQ's own cleaner. */
    boolean isUpgrade;

    private final Path file;
    private String saved = "";

    /** A damaged file releases nothing. */
    Releases(Path file, boolean isNewStore) throws IOException {
        this.file = file;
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

    synchronized void read(Json state) {
        offsets.clear();
        state.get("released").members().forEach((key, sum) -> offsets.put(key, sum.number(-1)));
        hasBroadcast = state.get("broadcast").isTrue();
        isUpgrade = state.get("upgrade").isTrue();
    }

    /** Writes any change to the file, and returns the file's content. */
    synchronized String save() {
        Map<String, Object> state = new TreeMap<>();
        state.put("released", offsets);
        state.put("broadcast", hasBroadcast);
        state.put("upgrade", isUpgrade);
        String text = Json.write(state);
        if (!text.equals(saved)) {
            try {
                DurableFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
                saved = text;
            } catch (IOException e) {
                // The disk may be full, and only a deletion can change that.
                Retention.log("cannot write " + file + ": " + e);
            }
        }
        return text;
    }
}
