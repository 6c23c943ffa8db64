package dev.rmq.retention;

import java.util.Map;
import java.util.Set;

/** A broker's queues and consumer groups. A position is an offset in the commit log. */
interface Broker {
    /** Returns the number of queues of each topic. */
    Map<String, Integer> topics();

    /** Returns a copy of the consumer offsets, by {@code topic@group} and queue. */
    Map<String, Map<Integer, Long>> offsets();

    /** Stores offset 0 for a queue, unless it has one. Creates the group if necessary. */
    void startAtBeginning(String group, String topic, int queue);

    boolean hasGroup(String group);

    /** Returns the topics in a group's heartbeats, or none if this broker receives none. */
    Set<String> subscriptions(String group);

    /** Returns the addresses of a group's consumers if they broadcast, or else none. */
    Set<String> broadcastAddresses(String group);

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

    /** Returns the position of the first stored message from {@code offset} on, or none. */
    default long firstPosition(String topic, int queue, long offset) {
        long max = maxOffset(topic, queue);
        long first = offset < max ? firstStored(topic, queue, offset) : max;
        return first < max ? position(topic, queue, first) : Hold.NOTHING;
    }
}
