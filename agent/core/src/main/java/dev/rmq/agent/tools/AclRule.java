package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** One entry in the policies of an ACL user. */
final class AclRule {
    /** A broker consults the default policy only if no entry of the custom policy matches. */
    static final String DEFAULT = "Default";

    static final String CUSTOM = "Custom";

    /** Marks a user of the values. RocketMQ's users have no spare field. */
    static final AclRule DECLARED = mark("Topic:RMQ_SYS_DECLARED_USER");

    /** Marks a user whose password has once been that of its Secret. */
    static final AclRule DECLARED_PASSWORD = mark("Topic:RMQ_SYS_DECLARED_PASSWORD");

    /** Stands in place of the actions in the file of users. */
    static final String DENY = "Deny";

    final String policy;
    final String resource;
    final Set<String> actions;
    final boolean isDeny;
    final List<String> sourceIps;

    AclRule(
            String policy,
            String resource,
            Collection<String> actions,
            boolean isDeny,
            List<String> sourceIps) {
        this.policy = policy;
        this.resource = resource;
        this.actions = new TreeSet<>(actions);
        this.isDeny = isDeny;
        this.sourceIps = sourceIps;
    }

    AclRule(String policy, String resource, boolean isDeny, String... actions) {
        this(policy, resource, Arrays.asList(actions), isDeny, Collections.emptyList());
    }

    /** Returns the entry that brokers store for a user without a rule for {@code *}. */
    static AclRule denyAll(String resource) {
        return new AclRule(DEFAULT, resource, true, "All");
    }

    /** Returns an entry that overrides shorter prefixes. A monitor still gets statistics. */
    static AclRule denyMessages(String resource) {
        return new AclRule(CUSTOM, resource, true, "Pub", "Sub");
    }

    private static AclRule mark(String resource) {
        return new AclRule(CUSTOM, resource, true, "All");
    }

    boolean isIn(List<AclRule> rules) {
        return rules.stream().anyMatch(this::isSameAs);
    }

    /** Parses the ACL of one user, as a broker lists it. */
    static List<AclRule> parse(Json acl) {
        List<AclRule> rules = new ArrayList<>();
        for (Json policy : acl.get("policies").items()) {
            for (Json entry : policy.get("entries").items()) {
                rules.add(
                        new AclRule(
                                policy.get("policyType").text(CUSTOM),
                                entry.get("resource").text(""),
                                texts(entry.get("actions")),
                                !entry.get("decision").text("").equals("Allow"),
                                texts(entry.get("sourceIps"))));
            }
        }
        return rules;
    }

    private static List<String> texts(Json array) {
        List<String> texts = new ArrayList<>();
        array.items().forEach(item -> texts.add(item.text("")));
        return texts;
    }

    /** Returns the body of a request that stores these rules. */
    static String toJson(String subject, List<AclRule> rules) {
        List<Object> policies = new ArrayList<>();
        for (String type : new String[] {CUSTOM, DEFAULT}) {
            List<Object> entries = new ArrayList<>();
            for (AclRule rule : rules) {
                if (rule.policy.equals(type)) {
                    entries.add(rule.toEntry());
                }
            }
            if (!entries.isEmpty()) {
                policies.add(JsonObject.of("policyType", type).with("entries", entries));
            }
        }
        return Json.write(JsonObject.of("subject", subject).with("policies", policies));
    }

    private JsonObject toEntry() {
        return JsonObject.of("resource", resource)
                .with("actions", actions)
                .with("sourceIps", sourceIps)
                .with("decision", isDeny ? "Deny" : "Allow");
    }

    /** A request updates or deletes the first entry with this key. */
    String key() {
        return policy + " " + resource;
    }

    boolean isSameAs(AclRule other) {
        return key().equals(other.key())
                && actions.equals(other.actions)
                && isDeny == other.isDeny
                && sourceIps.equals(other.sourceIps);
    }
}
