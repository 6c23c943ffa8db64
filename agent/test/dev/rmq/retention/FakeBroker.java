package dev.rmq.retention;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A broker whose messages each take one position. Its queues learn of no deletion. */
final class FakeBroker implements Broker {
    final Map<String, Integer> topics = new TreeMap<>();
    final Map<String, Map<Integer, Long>> offsets = new TreeMap<>();
    final Set<String> groups = new HashSet<>();
    final Map<String, Set<String>> subscriptions = new HashMap<>();
    final Map<String, Set<String>> broadcasts = new HashMap<>();

    /** These groups want only the messages at positions that are multiples of seven. */
    final Set<String> filtering = new HashSet<>();

    long start;
    long end;

    private final Map<String, List<Long>> queues = new HashMap<>();

    List<Long> queue(String topic, int queue) {
        return queues.computeIfAbsent(topic + "@" + queue, key -> new ArrayList<>());
    }

    long append(String topic, int queue) {
        topics.putIfAbsent(topic, 1);
        queue(topic, queue).add(end);
        return end++;
    }

    void commit(String group, String topic, int queue, long offset) {
        groups.add(group);
        offsets.computeIfAbsent(topic + "@" + group, key -> new HashMap<>()).put(queue, offset);
    }

    boolean wants(String group, long position) {
        return !filtering.contains(group) || position % 7 == 0;
    }

    @Override
    public Map<String, Integer> topics() {
        return new HashMap<>(topics);
    }

    @Override
    public Map<String, Map<Integer, Long>> offsets() {
        Map<String, Map<Integer, Long>> copy = new HashMap<>();
        offsets.forEach((key, table) -> copy.put(key, new HashMap<>(table)));
        return copy;
    }

    @Override
    public void startAtBeginning(String group, String topic, int queue) {
        commit(group, topic, queue, 0);
    }

    @Override
    public boolean hasGroup(String group) {
        return groups.contains(group);
    }

    @Override
    public Set<String> subscriptions(String group) {
        return subscriptions.getOrDefault(group, Collections.emptySet());
    }

    @Override
    public Set<String> broadcastAddresses(String group) {
        return broadcasts.getOrDefault(group, Collections.emptySet());
    }

    @Override
    public long skipFiltered(String group, String topic, int queue, long offset) {
        List<Long> positions = queue(topic, queue);
        boolean isRejected =
                offset < positions.size() && !wants(group, positions.get((int) offset));
        return isRejected ? offset + 1 : offset;
    }

    @Override
    public long minOffset(String topic, int queue) {
        return 0;
    }

    @Override
    public long maxOffset(String topic, int queue) {
        return queue(topic, queue).size();
    }

    @Override
    public long position(String topic, int queue, long offset) {
        return queue(topic, queue).get((int) offset);
    }

    @Override
    public long logStart() {
        return start;
    }

    @Override
    public long logEnd() {
        return end;
    }
}
