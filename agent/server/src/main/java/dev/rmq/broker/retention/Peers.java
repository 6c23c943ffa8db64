package dev.rmq.broker.retention;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Transport;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Asks the other broker groups for their readers and consumer groups. A topic's new queues here
 * then hold too, and a new broker group accepts the existing consumer groups.
 */
final class Peers {
    private static final int TIMEOUT_MS = 3000;

    private final Transport transport;
    private final String cluster;
    private final String brokerName;

    /** The last responses of each group, which stay while that group has no master. */
    private final Map<String, Json> readers = new HashMap<>();

    private final Map<String, Json> groups = new HashMap<>();

    Peers(Transport transport, String cluster, String brokerName) {
        this.transport = transport;
        this.cluster = cluster;
        this.brokerName = brokerName;
    }

    /** Asks every other master. Returns false if no name server responds. */
    boolean update(String nameServers) {
        for (String server : nameServers.split(";")) {
            Request request = new Request(RequestCode.GET_BROKER_CLUSTER_INFO);
            Json table = transport.call(server, request, TIMEOUT_MS).json().get("brokerAddrTable");
            if (table.isPresent()) {
                readers.keySet().retainAll(table.members().keySet());
                groups.keySet().retainAll(table.members().keySet());
                table.members().forEach(this::ask);
                return true;
            }
        }
        return false;
    }

    /** Returns the other groups' {@code topic@group} keys. */
    Set<String> readers() {
        return union(readers);
    }

    Set<String> consumerGroups() {
        return union(groups);
    }

    private static Set<String> union(Map<String, Json> responses) {
        Set<String> names = new HashSet<>();
        responses.values().forEach(list -> list.items().forEach(name -> names.add(name.text("@"))));
        return names;
    }

    private void ask(String name, Json group) {
        String master = group.get("brokerAddrs").get("0").text("");
        if (name.equals(brokerName)
                || master.isEmpty()
                || !cluster.equals(group.get("cluster").text(""))) {
            return;
        }
        if (ask(master, "readers", name, readers)) {
            ask(master, "groups", name, groups);
        }
    }

    private boolean ask(String master, String action, String name, Map<String, Json> responses) {
        Request request = new Request(RequestCode.RETENTION).with("action", action);
        Response response = transport.call(master, request, TIMEOUT_MS);
        if (response.isSuccess()) {
            responses.put(name, response.json());
        }
        return response.isSuccess();
    }
}
