package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The brokers that are registered with any of several name servers. */
final class Registry {
    private static final String MASTER_ID = "0";

    /** The addresses of each broker group, by brokerName. */
    final Map<String, Set<String>> groups = new TreeMap<>();

    /** One message for each name server that failed. */
    final List<String> failures = new ArrayList<>();

    /** True if any name server responded. One is enough, because brokers register with all. */
    final boolean isKnown;

    private final Set<String> masters = new HashSet<>();

    private final String cluster;

    /**
     * Lists only this cluster's brokers, if RMQ_OWN_CLUSTER is set. Others may share the name
     * servers.
     */
    Registry(Context context, List<String> nameServers) {
        this(context, nameServers, context.variable("RMQ_OWN_CLUSTER"));
    }

    /** Lists the brokers of one cluster, or all brokers if {@code cluster} is empty. */
    Registry(Context context, List<String> nameServers, String cluster) {
        this.cluster = cluster;
        for (String server : nameServers) {
            try {
                Json body =
                        context.call(server, new Request(RequestCode.GET_BROKER_CLUSTER_INFO))
                                .json();
                add(server, Context.required(server, body.get("brokerAddrTable")));
            } catch (Failure failure) {
                failures.add(failure.getMessage());
            }
        }
        isKnown = failures.size() < nameServers.size();
    }

    private void add(String server, Json table) {
        for (Map.Entry<String, Json> group : table.members().entrySet()) {
            if (!cluster.isEmpty()
                    && !cluster.equals(group.getValue().get("cluster").text(cluster))) {
                continue;
            }
            Set<String> addresses = addresses(group.getKey());
            Json brokers = Context.required(server, group.getValue().get("brokerAddrs"));
            for (Json address : brokers.members().values()) {
                addresses.add(address.text(""));
            }
            masters.add(brokers.get(MASTER_ID).text(null));
            groups.put(group.getKey(), addresses);
        }
    }

    /** Returns a copy of a group's addresses, which is empty for an unregistered group. */
    Set<String> addresses(String group) {
        return groups.containsKey(group) ? new TreeSet<>(groups.get(group)) : new TreeSet<>();
    }

    /**
     * Returns a group's master, or several if the name servers disagree. Fails if there is none.
     */
    Set<String> masters(String group) {
        Set<String> addresses = addresses(group);
        addresses.retainAll(masters);
        if (addresses.isEmpty()) {
            throw new Failure(
                    isKnown ? group + " has no registered master" : String.join("; ", failures));
        }
        return addresses;
    }
}
