package dev.rmq.broker.retention;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The positions of the holds of one scan, for the decisions about requests. */
final class Front {
    /** The oldest hold, or the log's end at the time of the scan. */
    final long oldest;

    /** No retry before this position is still to be copied. */
    final long passed;

    /** The oldest hold of each consumer group, in the order of the log. */
    final Map<String, Long> groups = new LinkedHashMap<>();

    /** The oldest hold of each {@code topic@group}. */
    final Map<String, Long> keys = new HashMap<>();

    /** The oldest hold of each kind. */
    final Map<String, Long> kinds = new HashMap<>();

    /** {@code holds} begins with the oldest. */
    Front(List<Hold> holds, long logEnd, long firstCopy) {
        oldest = holds.isEmpty() ? logEnd : holds.get(0).position;
        passed = Math.min(oldest, firstCopy);
        for (Hold hold : holds) {
            kinds.putIfAbsent(hold.kind, hold.position);
            if (hold.kind.equals(Hold.UNREAD) || hold.kind.equals(Hold.UNACKNOWLEDGED)) {
                groups.putIfAbsent(hold.group, hold.position);
                keys.putIfAbsent(hold.topic + "@" + hold.group, hold.position);
            }
        }
    }
}
