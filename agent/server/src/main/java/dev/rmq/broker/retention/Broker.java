package dev.rmq.broker.retention;

import java.util.Map;
import java.util.Set;

/** A broker's queues and consumer groups. A position is an offset in the commit log. */
interface Broker {
    /** Returns the number of queues of each topic. */
    Map<String, Integer> topics();

    /** Returns a copy of the consumer offsets, by {@code topic@group} and queue. */
    Map<String, Map<Integer, Long>> offsets();

    /** Stores an offset for a queue, unless it has one. Creates the group if necessary. */
    void startAt(String group, String topic, int queue, long offset);

    /** Stores an offset, unless the stored one is higher. */
    void advance(String group, String topic, int queue, long offset);

    Set<String> groups();

    boolean hasGroup(String group);

    /** Creates a group with the default settings, unless it exists. */
    void createGroup(String group);

    /** Deletes a group with its offsets, retries and dead letters. */
    void removeGroup(String group);

    /** Returns the topic from which a group's POP consumers get their retries. */
    String popRetryTopic(String group, String topic);

    /** Creates a topic that the group reads from its beginning, unless it exists. */
    void createRetryTopic(String group, String topic);

    /** Returns the topics in a group's heartbeats, or none if this broker receives none. */
    Set<String> subscriptions(String group);

    /** Returns the addresses of the consumers that send heartbeats for a group. */
    Set<String> addresses(String group);

    /** Skips some of the messages that a connected group's filter rejects. */
    long skipFiltered(String group, String topic, int queue, long offset);

    /** Lags behind the deletion of log files. */
    long minOffset(String topic, int queue);

    long maxOffset(String topic, int queue);

    long position(String topic, int queue, long offset);

    long logStart();

    long logEnd();

    /** Returns the first offset, from {@code offset} on, whose message is still in the log. */
    default long firstStored(String topic, int queue, long offset) {
        long start = logStart();
        long low = Math.max(offset, minOffset(topic, queue));
        long high = maxOffset(topic, queue);
        // The first probe is `low`, which is usually the result.
        for (long probe = low; low < high; probe = (low + high) >>> 1) {
            if (position(topic, queue, probe) >= start) {
                high = probe;
            } else {
                low = probe + 1;
            }
        }
        return low;
    }

    /** Returns the number of stored messages from {@code offset} on. */
    default long count(String topic, int queue, long offset) {
        return Math.max(0, maxOffset(topic, queue) - firstStored(topic, queue, offset));
    }

    /** Returns the position of the first stored message from {@code offset} on, or none. */
    default long firstPosition(String topic, int queue, long offset) {
        long max = maxOffset(topic, queue);
        long first = offset < max ? firstStored(topic, queue, offset) : max;
        return first < max ? position(topic, queue, first) : Hold.NOTHING;
    }
}
