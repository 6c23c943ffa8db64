package dev.rmq.agent.simulation;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** RouteInfoManager and KVConfigManager. Name servers share nothing, and restart empty. */
final class NameServer extends Jvm {
    final Map<String, Map<String, String>> namespaces = new HashMap<>();

    /** The broker that is registered with id 0, or null. */
    Broker master;

    private String masterHaAddress;
    private int masterEpoch;

    NameServer(Cluster cluster, String name, int node) {
        super(cluster, name, node);
    }

    @Override
    void onExit() {
        namespaces.clear();
        master = null;
    }

    /** Returns the master's HA address to a replica, or an empty string if there is none. */
    String register(Broker broker, boolean isMaster, int epoch, String haAddress) {
        if (!isMaster) {
            unregister(broker);
            return master == null ? "" : masterHaAddress;
        }
        if (master == null || master == broker || epoch >= masterEpoch) {
            master = broker;
            masterEpoch = epoch;
            masterHaAddress = haAddress;
        }
        return "";
    }

    void unregister(Jvm broker) {
        if (master == broker) {
            master = null;
        }
    }

    void put(String namespace, String key, String value) {
        namespaces.computeIfAbsent(namespace, absent -> new TreeMap<>()).put(key, value);
    }

    @Override
    void serve(Request request, Consumer<Response> reply) {
        if (request.code == Wire.UNREGISTER_BROKER) {
            unregister(cluster.resolve(Wire.field(request, "brokerAddr")));
            reply.accept(Wire.success(""));
            return;
        }
        String namespace = Wire.field(request, "namespace");
        Map<String, String> table = namespaces.get(namespace);
        Response notFound = Wire.error(Wire.QUERY_NOT_FOUND);
        switch (request.code) {
            case Wire.PUT_KV_CONFIG:
                put(namespace, Wire.field(request, "key"), Wire.field(request, "value"));
                reply.accept(Wire.success(""));
                break;
            case Wire.GET_KV_CONFIG:
                String value = table == null ? null : table.get(Wire.field(request, "key"));
                reply.accept(value == null ? notFound : Wire.value(value));
                break;
            case Wire.DELETE_KV_CONFIG:
                if (table != null) {
                    table.remove(Wire.field(request, "key"));
                }
                reply.accept(Wire.success(""));
                break;
            case Wire.GET_KVLIST_BY_NAMESPACE:
                reply.accept(
                        table == null
                                ? notFound
                                : Wire.success("{\"table\":" + Json.write(table) + "}"));
                break;
            default:
                super.serve(request, reply);
        }
    }
}
