package dev.rmq.broker.retention;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which consumer groups are transient: the lines {@code transient PATTERN} and {@code held NAME}.
 */
final class GroupRules {
    /** The groups of the sample programs. */
    private static final String SAMPLES = "rmq-sample-*";

    final String text;

    private final List<String> prefixes = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private final Set<String> held = new HashSet<>();

    GroupRules(String text) {
        this.text = text;
        for (String line : (text + "\ntransient " + SAMPLES).split("\n")) {
            String[] words = line.trim().split(" ");
            if (words.length == 2 && words[0].equals("held")) {
                held.add(words[1]);
            } else if (words.length == 2 && words[0].equals("transient")) {
                (words[1].endsWith("*") ? prefixes : names).add(words[1]);
            }
        }
    }

    /** A pattern is a name, or a prefix with {@code *}. */
    static boolean matches(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.regionMatches(0, pattern, 0, pattern.length() - 1)
                : name.equals(pattern);
    }

    /** Returns true for the groups of RocketMQ's servers, {@code mqadmin} and the Dashboard. */
    static boolean isSystem(String group) {
        return group.startsWith("CID_RMQ_SYS_")
                || group.startsWith("CID_ONS")
                || (" CID_DefaultHeartBeatSyncerTopic FILTERSRV_CONSUMER SCHEDULE_CONSUMER"
                                + " SELF_TEST_C_GROUP TOOLS_CONSUMER __MONITOR_CONSUMER ")
                        .contains(" " + group + " ");
    }

    boolean isTransient(String group) {
        return !held.contains(group)
                && (names.contains(group)
                        || prefixes.stream().anyMatch(prefix -> matches(prefix, group)));
    }

    boolean canHold(String group) {
        return !isSystem(group) && !isTransient(group);
    }
}
