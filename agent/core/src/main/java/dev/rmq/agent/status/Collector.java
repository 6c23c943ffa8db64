package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;
import dev.rmq.agent.remoting.Client;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Signer;
import dev.rmq.agent.remoting.Transport;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Collects the snapshot that {@code rmq status} evaluates.
 *
 * <p>Each server is queried as soon as another server names it. The deadlines of all servers on a
 * failed node therefore overlap.
 */
public final class Collector {
    private static final int FORMAT_VERSION = 1;

    /** Rises when optional facts are added, so that readers can tell missing from not collected. */
    private static final int REVISION = 4;

    private final Settings settings;
    private final Servers servers;
    private final Function<String, List<String>> lookup;
    private final Controllers controllers;
    private final ConsumerGroups consumerGroups = new ConsumerGroups();
    private final Map<String, Object> nameServers = new ConcurrentSkipListMap<>();
    private final Map<String, Object> proxies = new ConcurrentSkipListMap<>();
    private final Map<String, Broker> brokers = new TreeMap<>();
    private final Map<String, CompletableFuture<Void>> firstSamples = new HashMap<>();

    /** {@code lookup} returns the address of each server behind a name server address. */
    Collector(
            Settings settings,
            Transport transport,
            Timing timing,
            Function<String, List<String>> lookup) {
        this.settings = settings;
        this.lookup = lookup;
        servers = new Servers(transport, timing, new Failures(settings));
        controllers =
                new Controllers(
                        servers,
                        (peer, address) -> addBroker(address, peer.cluster, peer.group, false));
    }

    /** Prints a snapshot. The exit status is 0 even if no server responds. */
    public static void main(String[] args) throws IOException, GeneralSecurityException {
        Settings settings = new Settings(System.getenv(), Paths.get("/"));
        if (settings.nameServers.isEmpty()) {
            System.err.println(
                    "rmq collector: no name server address found. Set RMQ_NAMESRV or NAMESRV_ADDR"
                            + " to HOST:9876.");
            System.exit(2);
        }
        if (!settings.hasValidGroups) {
            System.err.println(
                    "rmq collector: RMQ_BROKER_GROUPS is invalid. List each group with its number"
                            + " of brokers, as in broker-a=3,broker-b=3.");
            System.exit(2);
        }
        List<String> keys = settings.credentials;
        Client client =
                new Client(
                        settings.usesTls,
                        keys.isEmpty() ? null : new Signer(keys.get(0), keys.get(1)));
        Writer out = new BufferedWriter(new OutputStreamWriter(System.out, StandardCharsets.UTF_8));
        new Collector(settings, client, new Timing(1000, settings.usesTls), Collector::resolveAll)
                .collect(out);
        out.flush();
    }

    /** Returns each Pod's address for a headless Service, and otherwise the address itself. */
    private static List<String> resolveAll(String address) {
        int colon = address.lastIndexOf(':');
        List<String> found = new ArrayList<>();
        try {
            InetAddress[] hosts = InetAddress.getAllByName(address.substring(0, colon));
            for (InetAddress host : hosts) {
                // A dual-stack Service lists each Pod in both address families.
                if (host.getClass() == hosts[0].getClass()) {
                    String ip = host.getHostAddress();
                    found.add((ip.contains(":") ? "[" + ip + "]" : ip) + address.substring(colon));
                }
            }
        } catch (UnknownHostException ignored) {
            // The request to this address reports the failure.
        }
        return found.size() > 1 ? found : Collections.singletonList(address);
    }

    /** Writes the snapshot as one line. */
    void collect(Writer out) throws IOException {
        long time = System.currentTimeMillis();
        settings.nameServers.forEach(name -> askEachServer(name, this::askNameServer));
        settings.proxies().forEach(name -> askEachServer(name, this::askProxy));
        servers.tasks.awaitAll();
        // The comparison comes last, so that it takes no time from the other facts.
        brokers.values().stream()
                .collect(Collectors.groupingBy(broker -> broker.group))
                .values()
                .forEach(group -> servers.tasks.start(() -> QueueScan.run(servers, group)));
        servers.tasks.awaitAll();
        String head =
                Json.write(
                        JsonObject.of("rmqSnapshot", FORMAT_VERSION)
                                .with("revision", REVISION)
                                .with("time", time)
                                .with("expectedGroups", settings.expectedGroups)
                                .with("nameServers", nameServers.values())
                                .with("proxies", proxies.values())
                                .with("controllers", controllers.finish())
                                .with("syncStates", controllers.syncStates())
                                .with(
                                        "brokers",
                                        brokers.values().stream()
                                                .map(Broker::toJson)
                                                .collect(Collectors.toList()))
                                .with("consumerGroupCount", consumerGroups.count()));
        out.write(head.substring(0, head.length() - 1) + ",\"consumerGroups\":[");
        consumerGroups.write(out);
        out.write("],\"failures\":" + Json.write(servers.failures.toJson()) + "}\n");
    }

    private void askEachServer(String name, Consumer<String> ask) {
        Tasks tasks = servers.tasks;
        tasks.start(() -> {
            Future<List<String>> addresses = tasks.detach(() -> lookup.apply(name));
            for (String address :
                    Tasks.await(
                            addresses,
                            servers.timing.timeout / 3,
                            Collections.singletonList(name))) {
                tasks.start(() -> ask.accept(address));
            }
        });
    }

    /** A proxy has no status request. Its rejection of this one shows that it is running. */
    private void askProxy(String address) {
        Call call = servers.sendBalanced(address, Query.GET_BROKER_CLUSTER_INFO);
        if (!call.isAnswered()) {
            servers.failures.add(call, false, servers.timing.timeout);
        }
        proxies.put(
                address, JsonObject.of("address", address).with("responded", call.isAnswered()));
    }

    private void askNameServer(String address) {
        Call call = servers.sendBalanced(address, Query.GET_BROKER_CLUSTER_INFO);
        nameServers.put(
                address,
                JsonObject.of("address", address)
                        .with("responded", call.isAnswered())
                        .with("groups", servers.read(call, this::readGroups)));
    }

    private List<Object> readGroups(Response response) {
        List<Object> groups = new ArrayList<>();
        new TreeMap<>(response.json().get("brokerAddrTable").required().members())
                .forEach((name, group) -> {
                    String cluster = group.get("cluster").required().text("");
                    if (settings.isOtherCluster(cluster)
                            && !settings.expectedGroups.containsKey(name)) {
                        return;
                    }
                    Json addresses = group.get("brokerAddrs").required();
                    addresses
                            .members()
                            .forEach((id, address) ->
                                    addBroker(address.text(""), cluster, name, id.equals("0")));
                    groups.add(
                            JsonObject.of("cluster", cluster)
                                    .with("name", name)
                                    .with("brokers", addresses));
                });
        return groups;
    }

    private synchronized void addBroker(
            String address, String cluster, String group, boolean isMaster) {
        Broker broker =
                brokers.computeIfAbsent(
                        address, key -> new Broker(servers, address, cluster, group));
        CompletableFuture<Void> firstSample =
                firstSamples.computeIfAbsent(
                        address,
                        key ->
                                servers.tasks.start(() -> {
                                    broker.sample();
                                    controllers.discover(broker);
                                }));
        if (isMaster && !broker.isListedAsMaster()) {
            broker.hasConsumerStats = false;
            servers.tasks.start(() -> {
                firstSample.join();
                if (servers.hasResponded(address)) {
                    new ConsumerScan(servers, broker, consumerGroups).run();
                }
            });
        }
    }
}
