package dev.rmq.retention;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Transport;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Asks the other broker groups for their readers, so that a topic's new queues here hold too. */
final class Peers {
    private static final int TIMEOUT_MS = 3000;

    private final Transport transport;
    private final String cluster;
    private final String brokerName;

    /** The last response of each group, which stays while that group has no master. */
    private final Map<String, Json> readers = new HashMap<>();

    Peers(Transport transport, String cluster, String brokerName) {
        this.transport = transport;
        this.cluster = cluster;
        this.brokerName = brokerName;
    }

    /** Returns the other groups' {@code topic@group} keys, or null if no name server responds. */
    Set<String> readers(String nameServers) {
        for (String server : nameServers.split(";")) {
            Request request = new Request(RequestCode.GET_BROKER_CLUSTER_INFO);
            Json groups = transport.call(server, request, TIMEOUT_MS).json().get("brokerAddrTable");
            if (groups.isPresent()) {
                readers.keySet().retainAll(groups.members().keySet());
                groups.members().forEach(this::ask);
                Set<String> keys = new HashSet<>();
                readers.values()
                        .forEach(list -> list.items().forEach(key -> keys.add(key.text("@"))));
                return keys;
            }
        }
        return null;
    }

    private void ask(String name, Json group) {
        String master = group.get("brokerAddrs").get("0").text("");
        if (name.equals(brokerName)
                || master.isEmpty()
                || !cluster.equals(group.get("cluster").text(""))) {
            return;
        }
        Request request = new Request(RequestCode.RETENTION).with("action", "readers");
        Response response = transport.call(master, request, TIMEOUT_MS);
        if (response.isSuccess()) {
            readers.put(name, response.json());
        }
    }
}
