package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;

/**
 * {@code release GROUP TOPIC}: lets the brokers delete what a consumer group has not read, or rolls
 * back the old transactions of a producer group. A word that ends in {@code *} is a prefix.
 */
final class Release {
    private static final String TRANSACTIONS = "RMQ_SYS_TRANS_HALF_TOPIC";
    private static final int COPY_TIMEOUT_S = 30;

    private Release() {}

    static int run(Context context, Properties config, List<String> arguments) {
        if (arguments.size() != 2) {
            context.err.println("usage: release GROUP TOPIC; a word that ends in * is a prefix");
            return Tools.USAGE;
        }
        String group = arguments.get(0);
        String topic = arguments.get(1);
        List<String> nameServers = Arrays.asList(config.getProperty("namesrvAddr").split(";"));
        Registry registry =
                new Registry(context, nameServers, config.getProperty("brokerClusterName"));
        if (registry.groups.isEmpty()) {
            throw new Failure("No broker is registered. " + String.join("; ", registry.failures));
        }

        boolean isKnown = false;
        List<String> refusals = new ArrayList<>();
        for (String name : registry.groups.keySet()) {
            for (String master : registry.masters(name)) {
                Request request = request().with("group", group).with("topic", topic);
                Json result = context.call(master, request).json();
                for (Json key : result.get("reading").items()) {
                    String[] names = key.text("").split("@");
                    refusals.add(
                            String.format(
                                    "Consumer group %s still reads topic %s on %s, and advances"
                                            + " its offsets.",
                                    names[1], names[0], name));
                }
                List<Json> released = result.get("released").items();
                if (!released.isEmpty() || result.get("isUnchanged").isTrue()) {
                    awaitReplicas(context, master);
                    print(context, name, released);
                    isKnown = true;
                }
            }
        }
        if (!refusals.isEmpty()) {
            refusals.add("Stop its consumers and wait a minute, or reset its offsets.");
            throw new Failure(String.join(System.lineSeparator(), refusals));
        }
        if (!isKnown) {
            throw new Failure(
                    topic.equals(TRANSACTIONS)
                            ? "Producer group %s has no transaction that is an hour old."
                            : "Consumer group %s has no offset in topic %s. `rmq status` lists the"
                                    + " groups that hold messages.",
                    group,
                    topic);
        }
        return Tools.SUCCESS;
    }

    private static void print(Context context, String brokerGroup, List<Json> released) {
        if (released.isEmpty()) {
            context.out.println(brokerGroup + ": nothing is left to release");
        }
        for (Json release : released) {
            context.out.printf(
                    "%s: released group %s from %s; messages given up: %d%n",
                    brokerGroup,
                    release.get("group").text(""),
                    release.get("topic").text(""),
                    release.get("messages").number(0));
        }
    }

    private static Request request() {
        return new Request(RequestCode.RETENTION).with("action", "release");
    }

    private static void awaitReplicas(Context context, String master) {
        long deadline = context.seconds() + COPY_TIMEOUT_S;
        while (!context.call(master, request()).json().get("isCopied").isTrue()) {
            if (context.seconds() > deadline) {
                throw new Failure(
                        "The replicas of %s have not stored the release. Run this again.", master);
            }
            context.sleep(1);
        }
    }
}
