package dev.rmq.broker.retention;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A broker whose queues learn of no deletion. */
class FakeBroker implements Broker {
    final Map<String, Integer> topics = new TreeMap<>();
    final Map<String, Map<Integer, Long>> offsets = new TreeMap<>();
    final Set<String> groups = new HashSet<>();
    final Map<String, Set<String>> subscriptions = new HashMap<>();
    final Map<String, Set<String>> addresses = new HashMap<>();

    /** These groups want only the messages at positions that are multiples of seven. */
    final Set<String> filtering = new HashSet<>();

    long start;
    long end;

    private final Map<String, List<Long>> queues = new HashMap<>();

    List<Long> queue(String topic, int queue) {
        return queues.computeIfAbsent(topic + "@" + queue, key -> new ArrayList<>());
    }

    long append(String topic, int queue) {
        return append(topic, queue, 1);
    }

    long append(String topic, int queue, int size) {
        topics.putIfAbsent(topic, 1);
        queue(topic, queue).add(end);
        end += size;
        return end - size;
    }

    long offset(String group, String topic, int queue) {
        return offsets.getOrDefault(topic + "@" + group, Collections.emptyMap())
                .getOrDefault(queue, -1L);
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
    public void startAt(String group, String topic, int queue, long offset) {
        if (offset(group, topic, queue) < 0) {
            commit(group, topic, queue, offset);
        }
    }

    @Override
    public void advance(String group, String topic, int queue, long offset) {
        commit(group, topic, queue, Math.max(offset, offset(group, topic, queue)));
    }

    @Override
    public Set<String> groups() {
        return new HashSet<>(groups);
    }

    @Override
    public void createGroup(String group) {
        groups.add(group);
    }

    @Override
    public void removeGroup(String group) {
        groups.remove(group);
        offsets.keySet().removeIf(key -> Readers.group(key).equals(group));
    }

    @Override
    public String popRetryTopic(String group, String topic) {
        return Readers.RETRY + group + "+" + topic;
    }

    @Override
    public void createRetryTopic(String group, String topic) {
        topics.putIfAbsent(topic, 1);
        startAt(group, topic, 0, 0);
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
    public Set<String> addresses(String group) {
        return addresses.getOrDefault(group, Collections.emptySet());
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
