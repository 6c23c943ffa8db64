package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.tools.DeclaredUsers.Mode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Makes the ACL users of one broker match the declared ones. RocketMQ does not replicate them. */
final class BrokerUsers {
    /** What differs from the values on purpose. */
    final List<String> notes = new ArrayList<>();

    /** The writes that the broker rejected, or that need a decision. */
    final List<String> problems = new ArrayList<>();

    private final Context context;
    private final String address;

    BrokerUsers(Context context, String address) {
        this.context = context;
        this.address = address;
    }

    /** Writes only what differs. Throws {@link Failure} if the broker does not respond. */
    void sync(DeclaredUsers declared) {
        Map<String, Json> users = new TreeMap<>();
        for (Json user : list(RequestCode.AUTH_LIST_USER)) {
            users.put(Context.required(address, user.get("username")).text(""), user);
        }
        Map<String, List<AclRule>> rules = new HashMap<>();
        for (Json acl : list(RequestCode.AUTH_LIST_ACL)) {
            rules.put(acl.get("subject").text(""), AclRule.parse(acl));
        }
        Function<String, List<AclRule>> rulesOf =
                name -> rules.getOrDefault("User:" + name, Collections.emptyList());
        for (Map.Entry<String, Json> user : users.entrySet()) {
            String name = user.getKey();
            if (!declared.rules.containsKey(name)) {
                boolean wasDeclared =
                        AclRule.DECLARED.isIn(rulesOf.apply(name)) && !declared.kept.contains(name);
                handleUnlisted(name, user.getValue(), declared.mode, wasDeclared);
            }
        }
        for (String name : declared.rules.keySet()) {
            syncUser(declared, name, users.get(name), rulesOf.apply(name));
        }
    }

    /** {@code stored} is null if the broker lacks the user. */
    private void syncUser(DeclaredUsers declared, String name, Json stored, List<AclRule> rules) {
        String password = declared.passwords.get(name);
        boolean isFromSecret = AclRule.DECLARED_PASSWORD.isIn(rules);
        if (!isFromSecret
                && declared.mode == Mode.MANAGED
                && password != null
                && stored != null
                && isOrdinary(stored)
                && !stored.get("password").text("").equals(password)) {
            problems.add(
                    "User "
                            + name
                            + " keeps a password that differs from its Secret. Put that password"
                            + " into the Secret, or run `mqadmin deleteUser` to apply the Secret.");
            password = null;
        }
        if (syncAccount(name, password, stored)) {
            List<AclRule> wanted = new ArrayList<>(declared.rules.get(name));
            wanted.add(AclRule.DECLARED);
            if (isFromSecret || password != null) {
                wanted.add(AclRule.DECLARED_PASSWORD);
            }
            syncRules(name, new RuleChanges(wanted, rules));
        }
    }

    private List<Json> list(int code) {
        byte[] body = context.fetch(address, new Request(code)).body;
        try {
            return body.length == 0 ? Collections.emptyList() : Json.parse(body).items();
        } catch (IllegalArgumentException e) {
            throw Failure.malformed(address);
        }
    }

    /** A type that this program does not know may be privileged too. */
    private static boolean isOrdinary(Json user) {
        return user.get("userType").text("Normal").equals("Normal");
    }

    private void handleUnlisted(String name, Json user, Mode mode, boolean wasDeclared) {
        if (!isOrdinary(user)) {
            notes.add(name + " is a super user, which the sync never changes");
        } else if (mode == Mode.PRUNE || mode == Mode.MANAGED && wasDeclared) {
            Request request = new Request(RequestCode.AUTH_DELETE_USER).with("username", name);
            write(request, "user " + name + " deleted");
        } else {
            notes.add(name + " is not in the values, and keeps its access");
        }
    }

    /**
     * Returns true if the user exists and its rules may be changed.
     *
     * @param password null if the user's Secret is unusable, which must not block a revocation
     * @param stored null if the broker lacks the user
     */
    private boolean syncAccount(String name, String password, Json stored) {
        String body = Json.write(Collections.singletonMap("password", password));
        if (stored == null) {
            Request request = new Request(RequestCode.AUTH_CREATE_USER, body);
            return password != null
                    && write(request.with("username", name), "user " + name + " created");
        }
        if (!isOrdinary(stored)) {
            notes.add(
                    name + " is a super user, so its password and rules in the values are unused");
            return false;
        }
        if (stored.get("userStatus").text("").equalsIgnoreCase("disable")) {
            notes.add(name + " was disabled by hand, and stays disabled");
        }
        if (password != null && !stored.get("password").text("").equals(password)) {
            Request request = new Request(RequestCode.AUTH_UPDATE_USER, body);
            write(request.with("username", name), "password of " + name + " changed");
        }
        return true;
    }

    private void syncRules(String name, RuleChanges changes) {
        String subject = "User:" + name;
        changes.kept.forEach(rule -> notes.add(name + " keeps " + rule + " that was set by hand"));
        List<AclRule> replaced = new ArrayList<>();
        List<AclRule> others = new ArrayList<>();
        for (AclRule rule : changes.updates) {
            boolean hasDuplicates =
                    changes.deletions.stream().anyMatch(old -> old.key().equals(rule.key()));
            (hasDuplicates ? replaced : others).add(rule);
        }
        // New rules come first, so that a topic stays allowed when a prefix replaces its rule.
        update(name, others);
        for (AclRule rule : changes.deletions) {
            Request request =
                    new Request(RequestCode.AUTH_DELETE_ACL)
                            .with("subject", subject)
                            .with("policyType", rule.policy)
                            .with("resource", rule.resource);
            write(request, "rule of " + name + " on " + rule.resource + " deleted");
        }
        update(name, replaced);
    }

    private void update(String name, List<AclRule> rules) {
        if (!rules.isEmpty()) {
            String subject = "User:" + name;
            Request request =
                    new Request(RequestCode.AUTH_UPDATE_ACL, AclRule.toJson(subject, rules));
            write(request.with("subject", subject), "rules of " + name + " updated");
        }
    }

    /** A rejected write does not block the other users. */
    private boolean write(Request request, String change) {
        Response response = context.attempt(address, request);
        if (response.isSuccess()) {
            context.out.println(AclSync.podName(address) + ": " + change);
        } else if (response.isAnswered()) {
            // The broker's remark could quote the request, with its password.
            problems.add(
                    String.format(
                            "%s rejected this change with code %d: %s",
                            AclSync.podName(address), response.code, change));
        } else {
            throw new Failure(address + " " + response.problem());
        }
        return response.isSuccess();
    }
}
