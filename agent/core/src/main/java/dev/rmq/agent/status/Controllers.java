package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** The controllers' Raft status, and the SyncStateSet of each broker group. */
final class Controllers {
    private final Servers servers;
    private final BiConsumer<Broker, String> onReplica;
    private final Map<String, CompletableFuture<Call>> metadata = new ConcurrentHashMap<>();
    private final Set<String> visited = ConcurrentHashMap.newKeySet();

    /** The addresses that are configured for each broker group. They can name a Service. */
    private final Map<String, Set<String>> configured = new ConcurrentHashMap<>();

    private final Map<String, Map<String, Object>> syncStates = new TreeMap<>();

    /** {@code onReplica} receives a broker, and the address of each replica in its group. */
    Controllers(Servers servers, BiConsumer<Broker, String> onReplica) {
        this.servers = servers;
        this.onReplica = onReplica;
    }

    /** Starts to query the controllers of a broker, if it has any. */
    void discover(Broker broker) {
        if (!broker.setting("enableControllerMode").equals("true")) {
            return;
        }
        for (String address : broker.setting("controllerAddr").split("[;\\s]+")) {
            if (!address.isEmpty()) {
                configured
                        .computeIfAbsent(broker.group, key -> ConcurrentHashMap.newKeySet())
                        .add(address);
                visit(broker, address);
            }
        }
    }

    private void visit(Broker broker, String address) {
        if (!visited.add(broker.group + " " + address)) {
            return;
        }
        CompletableFuture<Call> pending =
                metadata.computeIfAbsent(
                        address,
                        key ->
                                servers.tasks.detach(() ->
                                        servers.sendBalanced(
                                                address, Query.CONTROLLER_GET_METADATA_INFO)));
        servers.tasks.start(() -> {
            Json fields = pending.join().response.fields;
            Set<String> peers = peers(fields);
            peers.forEach(peer -> visit(broker, peer));
            // Behind a Service, the next request could reach a follower.
            if (isLeader(fields) && (peers.isEmpty() || peers.contains(address))) {
                String body = Json.write(Collections.singleton(broker.group));
                servers.ask(
                        new Call(address, Query.CONTROLLER_GET_SYNC_STATE_DATA, body),
                        response -> readSyncState(broker, response));
            }
        });
    }

    private static boolean isLeader(Json fields) {
        return fields.get("isLeader").text("").equals("true");
    }

    /** DLedger lists each peer as {@code id:host:port}, and JRaft as {@code host:port}. */
    private static Set<String> peers(Json fields) {
        Set<String> peers = new TreeSet<>();
        for (String peer : fields.get("peers").text("").split(";")) {
            if (peer.contains(":")) {
                peers.add(peer.replaceFirst("^[^:\\[]+:(?=.*:)", ""));
            }
        }
        return peers;
    }

    private JsonObject readSyncState(Broker broker, Response response) {
        Json group = response.json().get("replicasInfoTable").get(broker.group);
        Set<String> inSync = addresses(group.get("inSyncReplicas").required());
        Set<String> outOfSync = addresses(group.get("notInSyncReplicas"));
        // A broker that registered twice, for example with a new disk, is also listed by its old
        // ID.
        outOfSync.removeAll(inSync);
        String master = group.get("masterAddress").text("");
        long epoch = group.get("masterEpoch").integer();
        JsonObject state =
                JsonObject.of("group", broker.group)
                        .with(
                                "master",
                                master.isEmpty() || group.get("masterBrokerId").number(0) < 0
                                        ? null
                                        : master)
                        .with("masterEpoch", epoch)
                        .with("inSync", inSync)
                        .with("outOfSync", outOfSync);
        synchronized (syncStates) {
            // A deposed leader can still respond, with an older epoch.
            syncStates.merge(
                    broker.group,
                    state,
                    (known, next) -> (Long) known.get("masterEpoch") > epoch ? known : next);
        }
        inSync.forEach(address -> onReplica.accept(broker, address));
        outOfSync.forEach(address -> onReplica.accept(broker, address));
        return state;
    }

    private static Set<String> addresses(Json replicas) {
        Set<String> addresses = new TreeSet<>();
        for (Json replica : replicas.items()) {
            // RocketMQ 5.0 and 5.1.0 use the shorter name.
            String key = replica.get("address").isPresent() ? "address" : "brokerAddress";
            addresses.add(replica.get(key).required().text(""));
        }
        return addresses;
    }

    Collection<Map<String, Object>> syncStates() {
        return syncStates.values();
    }

    /** Lists each controller once, by its peer address if that is known, and records failures. */
    List<Object> finish() {
        Set<String> addresses = new TreeSet<>();
        for (Set<String> seeds : configured.values()) {
            Set<String> peers = new TreeSet<>();
            seeds.forEach(seed -> peers.addAll(peers(metadata.get(seed).join().response.fields)));
            addresses.addAll(peers.isEmpty() ? seeds : peers);
        }
        List<Object> controllers = new ArrayList<>();
        for (String address : addresses) {
            Call call = metadata.get(address).join();
            JsonObject controller =
                    JsonObject.of("address", address).with("responded", call.isAnswered());
            servers.read(
                    call,
                    response -> {
                        String leader = response.fields.get("controllerLeaderAddress").text("");
                        return controller
                                .with("leader", leader.isEmpty() ? null : leader)
                                .with("isLeader", isLeader(response.fields))
                                .with("peers", peers(response.fields));
                    });
            controllers.add(controller);
        }
        return controllers;
    }
}
