package dev.rmq.broker.retention;

import dev.rmq.agent.json.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One run of {@code release GROUP TOPIC} on a master. Either word can be a pattern. */
final class ReleaseCommand {
    /** What this run has released. */
    final List<Json> released = new ArrayList<>();

    /** The keys whose consumers are connected, and advance their offsets. */
    final List<String> reading = new ArrayList<>();

    /** True if a matching key holds nothing anyway. */
    boolean isUnchanged;

    private final Broker broker;
    private final Releases releases;
    private final Cleaner cleaner;
    private final Map<String, Map<Integer, Long>> offsets;

    ReleaseCommand(Parts parts, Cleaner cleaner, String groups, String topics) {
        broker = parts.broker;
        releases = parts.releases;
        this.cleaner = cleaner;
        offsets = cleaner.readers.offsets();

        Set<String> existing = broker.topics().keySet();
        Set<String> keys = new TreeSet<>(offsets.keySet());
        for (String group : broker.groups()) {
            keys.add(Readers.RETRY + group + "@" + group);
            keys.add(Readers.DEAD_LETTERS + group + "@" + group);
        }
        for (String key : keys) {
            String topic = Readers.topic(key);
            // `*` alone must not discard dead letters.
            if (existing.contains(topic)
                    && topic.startsWith("%") == topics.startsWith("%")
                    && GroupRules.matches(topics, topic)
                    && GroupRules.matches(groups, Readers.group(key))) {
                release(key, Readers.group(key), topic);
            }
        }
        releases.save();
    }

    private void release(String key, String group, String topic) {
        if (topic.equals(Readers.DEAD_LETTERS + group)) {
            long letters = cleaner.deadLetterCounts.getOrDefault(group, 0L);
            synchronized (releases) {
                releases.offsets.put(key, broker.maxOffset(topic, 0));
            }
            released.add(releases.record(group, topic, letters, Releases.BY_COMMAND));
            return;
        }
        boolean isReading = cleaner.readers.isReading(group, topic);
        if (!cleaner.readers.isHolding(key)) {
            isUnchanged = true;
        } else if (!isReading && !topic.startsWith(Readers.RETRY)) {
            released.add(cleaner.readers.release(key, offsets, Releases.BY_COMMAND));
        } else {
            boolean isOnlyStalled = isReading && !cleaner.strayCounts.containsKey(key);
            long messages = cleaner.backlogs.release(key, isOnlyStalled);
            if (messages >= 0) {
                released.add(releases.record(group, topic, messages, Releases.BY_COMMAND));
            } else if (isReading && !cleaner.backlogs.hasReleased(key)) {
                reading.add(key);
            } else {
                isUnchanged = true;
            }
        }
    }
}
