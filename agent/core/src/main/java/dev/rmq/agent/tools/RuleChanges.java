package dev.rmq.agent.tools;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The writes that turn one user's stored rules into the declared ones. */
final class RuleChanges {
    /** An entry needs an action. No request asks for this one. */
    private static final Set<String> NO_ACTION = Collections.singleton("Unknown");

    /** The Deny rules that a broker's import or the sync writes. */
    private static final List<AclRule> OWN_DENIALS =
            Arrays.asList(
                    AclRule.denyAll("Topic:*"),
                    AclRule.denyAll("Group:*"),
                    AclRule.denyMessages("Topic:rmq-sample-*"),
                    AclRule.denyMessages("Topic:%DLQ%rmq-sample-*"),
                    AclRule.denyMessages("Group:rmq-sample-*"),
                    AclRule.DECLARED,
                    AclRule.DECLARED_PASSWORD);

    final List<AclRule> deletions = new ArrayList<>();
    final List<AclRule> updates = new ArrayList<>();

    /** The Deny rules and address restrictions that were set by hand. */
    final List<String> kept = new ArrayList<>();

    RuleChanges(List<AclRule> declared, List<AclRule> stored) {
        Map<String, List<AclRule>> storedByKey = new TreeMap<>();
        for (AclRule rule : stored) {
            storedByKey.computeIfAbsent(rule.key(), key -> new ArrayList<>()).add(rule);
        }
        for (AclRule rule : declared) {
            List<AclRule> entries = storedByKey.remove(rule.key());
            if (entries == null) {
                updates.add(rule);
            } else {
                replace(entries, rule);
            }
        }
        storedByKey.values().forEach(entries -> replace(entries, null));
    }

    /**
     * Compares the entries for one resource with its declared rule, which may be null.
     *
     * <p>There are several entries if a broker imported two rules for one resource at its start. An
     * update by hand changes only the first of them, so only that one can be a restriction.
     */
    private void replace(List<AclRule> entries, AclRule declared) {
        AclRule first = entries.get(0);
        AclRule wanted = declared;
        if (first.isDeny && !first.isIn(OWN_DENIALS)) {
            kept.add("a Deny rule on " + first.resource);
            wanted = first;
        } else if (!first.sourceIps.isEmpty()) {
            kept.add("an address restriction on " + first.resource);
            // Without its actions the entry grants nothing, but still restricts a later rule.
            Set<String> actions =
                    declared == null || declared.isDeny ? NO_ACTION : declared.actions;
            wanted = new AclRule(first.policy, first.resource, actions, false, first.sourceIps);
        }
        if (wanted == null) {
            deletions.addAll(entries);
        } else if (!areEquivalent(entries, wanted)) {
            deletions.addAll(entries.subList(1, entries.size()));
            updates.add(wanted);
        }
    }

    private static boolean areEquivalent(List<AclRule> entries, AclRule wanted) {
        Set<String> actions = new TreeSet<>();
        for (AclRule entry : entries) {
            if (entry.isDeny != wanted.isDeny || !entry.sourceIps.equals(wanted.sourceIps)) {
                return false;
            }
            actions.addAll(entry.actions);
        }
        return actions.equals(wanted.actions);
    }
}
