package dev.rmq.agent.ha;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** How long each broker has been in sync, as far as this process has seen. */
final class Seniority implements Comparator<Member> {
    /** Every election removes the replicas for a moment. A restart takes longer. */
    private static final int RESTART_MS = 3000;

    private final Map<String, Long> joinedAt = new HashMap<>();
    private final Map<String, Long> leftAt = new HashMap<>();

    void observe(Group group, GroupState state) {
        for (Member member : group.members) {
            if (state.inSync.containsKey(member.advertised)) {
                joinedAt.putIfAbsent(member.pod, state.requestedAt);
                leftAt.remove(member.pod);
            } else {
                leftAt.putIfAbsent(member.pod, state.requestedAt);
                if (state.requestedAt - leftAt.get(member.pod) >= RESTART_MS) {
                    joinedAt.remove(member.pod);
                }
            }
        }
    }

    long joinedAt(Member member) {
        return joinedAt.getOrDefault(member.pod, Long.MAX_VALUE);
    }

    /** Sorts the longest-running broker first, then the one that a rolling update stops last. */
    @Override
    public int compare(Member one, Member other) {
        int order = Long.compare(joinedAt(one), joinedAt(other));
        return order != 0 ? order : one.pod.compareTo(other.pod);
    }
}
