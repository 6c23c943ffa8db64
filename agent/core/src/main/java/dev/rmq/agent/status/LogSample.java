package dev.rmq.agent.status;

import java.util.Map;

/** The positions in a broker's commit log at one time. */
final class LogSample {
    final long start;

    /** The end of the messages that are in the queues, or only await their confirmation. */
    final long dispatched;

    /** The collector's elapsed time. */
    final long sampledAt;

    private LogSample(Map<String, Object> stats, long sampledAt) {
        start = number(stats, "commitLogMinOffset");
        // The backlog is briefly negative while a message is being confirmed.
        dispatched =
                number(stats, "commitLogMaxOffset")
                        - Math.max(0, number(stats, "dispatchBehindBytes"));
        this.sampledAt = sampledAt;
    }

    /** Returns null if the broker's statistics lack a position. */
    static LogSample from(Map<String, Object> stats, long sampledAt) {
        try {
            return new LogSample(stats, sampledAt);
        } catch (NumberFormatException absent) {
            return null;
        }
    }

    private static long number(Map<String, Object> stats, String key) {
        return Long.parseLong(String.valueOf(stats.get(key)));
    }
}
