package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.util.Arrays;
import java.util.List;
import java.util.Properties;

/**
 * {@code release GROUP TOPIC}: lets the brokers delete what a consumer group has not read, or rolls
 * back the old transactions of a producer group.
 */
final class Release {
    private static final String TRANSACTIONS = "RMQ_SYS_TRANS_HALF_TOPIC";
    private static final int COPY_TIMEOUT_S = 30;

    private Release() {}

    static int run(Context context, Properties config, List<String> arguments) {
        if (arguments.size() != 2) {
            context.err.println("usage: release GROUP TOPIC");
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
        for (String name : registry.groups.keySet()) {
            for (String master : registry.masters(name)) {
                Request request = request().with("group", group).with("topic", topic);
                Json result = context.call(master, request).json();
                if (result.get("isReading").isTrue()) {
                    throw new Failure(
                            String.format(
                                    "Consumer group %s still reads topic %s on %s. Stop its"
                                            + " consumers and wait a minute, or reset its offsets.",
                                    group, topic, name));
                }
                if (result.get("isKnown").isTrue()) {
                    awaitReplicas(context, master);
                    context.out.println(name + ": released group " + group + " from " + topic);
                    isKnown = true;
                }
            }
        }
        if (!isKnown) {
            throw new Failure(
                    String.format(
                            topic.equals(TRANSACTIONS)
                                    ? "Producer group %s has no transaction that is an hour old."
                                    : "Consumer group %s has no offset in topic %s."
                                            + " `rmq status` lists the groups that hold messages.",
                            group,
                            topic));
        }
        return Tools.SUCCESS;
    }

    private static Request request() {
        return new Request(RequestCode.RETENTION).with("action", "release");
    }

    private static void awaitReplicas(Context context, String master) {
        long deadline = context.seconds() + COPY_TIMEOUT_S;
        while (!context.call(master, request()).json().get("isCopied").isTrue()) {
            if (context.seconds() > deadline) {
                throw new Failure(
                        "The replicas of "
                                + master
                                + " have not stored the release. Run this again.");
            }
            context.sleep(1);
        }
    }
}
