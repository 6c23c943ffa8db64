package dev.rmq.agent.tools;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps each pinned topic on the broker groups that have it, and puts a new one on the first group.
 *
 * <p>Clients and proxies hash a message's key over the queues of the groups that have a master. On
 * several groups, a key therefore moves when one of them fails, and overtakes its older messages.
 */
final class Placement {
    private final String firstGroup;

    /** The groups whose master has not listed its topics yet. */
    private final Set<String> unknown = new HashSet<>();

    private final Map<String, Set<String>> groupsByTopic = new HashMap<>();

    Placement(List<String> brokers) {
        brokers.forEach(broker -> unknown.add(Topics.ownerOf(broker)));
        firstGroup = brokers.isEmpty() ? "" : Topics.ownerOf(brokers.get(0));
    }

    /** Notes that a group has a topic. Returns true if another group has it too. */
    boolean add(String topic, String group) {
        Set<String> groups = groupsByTopic.computeIfAbsent(topic, key -> new HashSet<>());
        groups.add(group);
        return groups.size() > 1;
    }

    void markKnown(String group) {
        unknown.remove(group);
    }

    boolean isKnown(String topic) {
        return unknown.isEmpty() || groupsByTopic.containsKey(topic);
    }

    /** Returns true if the group must have the topic. No group must, while that is unknown. */
    boolean belongs(String topic, String group) {
        Set<String> groups = groupsByTopic.get(topic);
        return groups == null
                ? unknown.isEmpty() && group.equals(firstGroup)
                : groups.contains(group);
    }
}
