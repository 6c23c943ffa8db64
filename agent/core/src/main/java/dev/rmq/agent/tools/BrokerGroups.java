package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * The toolbox command that inspects, closes and drains broker groups.
 *
 * <p>JOINED lists the name servers of a joined cluster, and NAMESRV_ADDR this cluster's. Without
 * names, the command selects the joined cluster's groups, or all groups if there is no such
 * cluster.
 */
final class BrokerGroups {
    private static final int INHERIT = 1;
    private static final int WRITE = 2;
    private static final int READ = 4;

    /** Clients refresh their routes every 30 s. */
    private static final int ROUTE_REFRESH_SECONDS = 35;

    private static final int POLL_SECONDS = 5;

    /** A message that is being redelivered is briefly missing from every count. */
    private static final int DRAINED_POLLS = 6;

    private static final Pattern SYSTEM_TOPIC =
            Pattern.compile(
                    "(%RETRY%|%DLQ%|RMQ_SYS_|rmq_sys_|DefaultHeartBeatSyncerTopic).*|.*_REPLY_TOPIC|BenchmarkTest"
                        + "|SCHEDULE_TOPIC_XXXX|OFFSET_MOVED_EVENT|TRANS_CHECK_MAX_TIME_TOPIC|SELF_TEST_TOPIC");

    private final Context context;
    private final List<String> joined;
    private final List<String> own;

    /** The name servers that list the brokers of both clusters. */
    private final List<String> nameServers;

    private final Set<String> selected = new TreeSet<>();
    private Registry registry;

    BrokerGroups(Context context) {
        this.context = context;
        joined = context.addresses("JOINED");
        own = context.addresses("NAMESRV_ADDR");
        nameServers = joined.isEmpty() ? own : joined;
    }

    int run(List<String> arguments) {
        List<String> names = new ArrayList<>(arguments);
        String action = names.isEmpty() ? "" : names.remove(0);
        if (!action.matches("|status|metadata|close|open|wait")) {
            context.err.println(
                    "Usage: bash broker-groups [status | metadata | close | open | wait]"
                            + " [BROKER-NAME...]");
            return Tools.USAGE;
        }
        // An unregistered group may have a backlog, so `wait` must not skip it.
        select(names, !action.equals("wait"));
        if (action.equals("metadata")) {
            printMetadata();
        } else if (action.equals("close")) {
            return close();
        } else if (action.equals("open")) {
            return setPermission(READ | WRITE);
        } else if (action.equals("wait")) {
            waitUntilDrained();
        } else {
            StringBuilder report = new StringBuilder();
            describe(report);
            context.out.print(report);
        }
        return Tools.SUCCESS;
    }

    private void select(List<String> names, boolean maySkip) {
        registry = lookUp(nameServers);
        String where = " is registered at " + String.join(", ", nameServers) + ".";
        selected.addAll(names.isEmpty() ? registry.groups.keySet() : names);
        selected.retainAll(registry.groups.keySet());
        for (String name : names) {
            if (!selected.contains(name)) {
                String problem = "No broker group named " + name + where;
                if (!maySkip || selected.isEmpty()) {
                    throw new Failure(problem);
                }
                context.err.println(problem + " It is skipped.");
            }
        }
        if (names.isEmpty() && !joined.isEmpty()) {
            Registry ours = lookUp(own);
            for (String group : ours.groups.keySet()) {
                if (ours.addresses(group).containsAll(registry.addresses(group))) {
                    selected.remove(group);
                }
            }
        }
        if (selected.isEmpty()) {
            throw new Failure(
                    (joined.isEmpty() ? "No broker group" : "No old broker group") + where);
        }
    }

    private Registry lookUp(List<String> servers) {
        Registry found = new Registry(context, servers);
        for (String failure : found.failures) {
            context.err.println("Name server " + failure);
        }
        if (!found.isKnown) {
            throw new Failure("Cannot list the broker groups without a name server.");
        }
        return found;
    }

    /** Prints nothing on failure, so that `rmq import` cannot read a partial export. */
    private void printMetadata() {
        BiConsumer<String, Json> validateOnly = (name, config) -> {};
        List<byte[]> documents = new ArrayList<>();
        for (String group : selected) {
            for (String master : registry.masters(group)) {
                documents.add(context.forEachTopic(master, validateOnly));
                documents.add(context.forEachConsumerGroup(master, validateOnly));
            }
        }
        for (byte[] document : documents) {
            context.out.println("---");
            context.out.write(document, 0, document.length);
            context.out.println();
        }
    }

    /** Returns true if every selected group is known to be read-only and to have no backlog. */
    private boolean describe(StringBuilder report) {
        boolean isDrained = true;
        for (String group : selected) {
            try {
                for (String master : registry.masters(group)) {
                    isDrained &= describe(group, master, report);
                }
            } catch (Failure failure) {
                report.append(group + " is in an unknown state: " + failure.getMessage() + "\n");
                isDrained = false;
            }
        }
        return isDrained;
    }

    private boolean describe(String group, String master, StringBuilder report) {
        long permission = Context.integer(master, context.setting(master, "brokerPermission"));
        Backlog backlog = new Backlog(context, master);
        report.append(state(group, permission));
        List<String> lines = new ArrayList<>(backlog.lines);
        lines.addAll(backlog.deadLetters);
        if (lines.isEmpty()) {
            report.append(" and has no backlog\n");
        } else {
            boolean isCertain = backlog.hasMessages || backlog.hasDeadLetters;
            report.append(isCertain ? " and has a backlog:\n  " : " and may have a backlog:\n  ");
            report.append(String.join("\n  ", lines)).append("\n");
        }

        // A migration leaves the dead letters on the old cluster.
        boolean isEmpty = joined.isEmpty() ? lines.isEmpty() : backlog.lines.isEmpty();
        return isEmpty && (permission & WRITE) == 0;
    }

    private static String state(String group, long permission) {
        return group + ((permission & WRITE) == 0 ? " is read-only" : " is writable");
    }

    private void waitUntilDrained() {
        String printed = "";
        for (int polls = 0; polls < DRAINED_POLLS; ) {
            StringBuilder report = new StringBuilder();
            polls = describe(report) ? polls + 1 : 0;
            if (!printed.contentEquals(report)) {
                printed = report.toString();
                context.out.print(printed);
            }
            context.sleep(POLL_SECONDS);
            // A failover changes the master's address.
            registry = new Registry(context, nameServers);
        }
    }

    private int close() {
        requireTopicsElsewhere();
        // A read-only broker rejects ordered messages, which clients do not retry elsewhere.
        // Removing the write permission from the routes first moves the producers without errors.
        List<String> servers = new ArrayList<>(joined);
        servers.addAll(own);
        for (String group : selected) {
            for (String server : servers) {
                try {
                    context.call(
                            server,
                            new Request(RequestCode.WIPE_WRITE_PERM_OF_BROKER)
                                    .with("brokerName", group));
                } catch (Failure failure) {
                    context.err.printf(
                            "Some sends to %s may fail: name server %s%n",
                            group, failure.getMessage());
                }
            }
        }
        context.out.printf(
                "Waiting %s s for producers to switch to other broker groups.%n",
                ROUTE_REFRESH_SECONDS);
        context.sleep(ROUTE_REFRESH_SECONDS);
        return setPermission(READ);
    }

    private void requireTopicsElsewhere() {
        Set<String> missing = new TreeSet<>();
        try {
            for (String group : selected) {
                missing.addAll(userTopics(group));
            }
        } catch (Failure failure) {
            throw new Failure(
                    "Nothing was closed. Cannot list the topics: " + failure.getMessage());
        }
        String unknown = "";
        for (String group : registry.groups.keySet()) {
            try {
                if (!selected.contains(group)) {
                    missing.removeAll(userTopics(group));
                }
            } catch (Failure failure) {
                unknown += "\nThe topics of " + group + " are unknown: " + failure.getMessage();
            }
        }
        if (!missing.isEmpty()) {
            throw new Failure(
                    "Nothing was closed. These topics were not found in any other broker group, so"
                            + " sends would fail:\n"
                            + "  "
                            + String.join("\n  ", missing)
                            + unknown);
        }
    }

    private Set<String> userTopics(String group) {
        Set<String> topics = new TreeSet<>();
        for (String master : registry.masters(group)) {
            context.forEachTopic(
                    master,
                    (topic, config) -> {
                        // The topics named after the broker and its cluster have the inherit bit.
                        if ((config.get("perm").number(0) & INHERIT) == 0
                                && !SYSTEM_TOPIC.matcher(topic).matches()) {
                            topics.add(topic);
                        }
                    });
        }
        return topics;
    }

    /** Updates the replicas too, because any of them can become the master. */
    private int setPermission(int permission) {
        Request update =
                new Request(RequestCode.UPDATE_BROKER_CONFIG, "brokerPermission=" + permission);
        int exitCode = Tools.SUCCESS;
        for (String group : selected) {
            boolean isUpdated = true;
            for (String address : registry.addresses(group)) {
                try {
                    context.call(address, update);
                } catch (Failure failure) {
                    context.err.printf(
                            "Cannot update %s: %s. Run the command again.%n",
                            group, failure.getMessage());
                    isUpdated = false;
                    exitCode = Tools.FAILURE;
                }
            }
            if (isUpdated) {
                context.out.println(state(group, permission));
            }
        }
        return exitCode;
    }
}
