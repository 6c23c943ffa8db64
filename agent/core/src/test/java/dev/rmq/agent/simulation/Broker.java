package dev.rmq.agent.simulation;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A broker's JVM: its lifecycle, commit log, run-time config and admin requests. */
final class Broker extends Jvm {
    static final int PORT = 10911;
    static final int HA_PORT = 10912;
    private static final int TICK_MS = 100;
    private static final int PRE_STOP_TIMEOUT_MS = 45_000;

    final int id;
    final int bit;
    final String ip;
    final String advertised;

    /** Message ids. The log survives every fault: disks do not fail in this model. */
    final List<Integer> log = new ArrayList<>();

    final Map<String, String> config = new TreeMap<>();
    int minInSyncReplicas;
    ReplicasManager replicas;
    HaService ha;
    HaClient haClient;

    /** Null without agents. */
    Agent guard;

    private boolean isListening;
    private boolean isTerminating;
    private int downtimeAfterStop;

    Broker(Cluster cluster, int index) {
        super(cluster, "broker-" + index, index);
        id = index + 1;
        bit = 1 << id;
        ip = "10.0.0." + id;
        advertised = ip + ":" + PORT;
    }

    @Override
    void onStart() {
        config.clear();
        config.put("brokerIP2", name);
        config.put("brokerPermission", "6");
        config.put("rmqReplicationGuard", String.valueOf(cluster.hasAgents));
        configure("minInSyncReplicas=" + cluster.schedule.minInSyncReplicas);
        replicas = new ReplicasManager(this);
        ha = new HaService(this);
        haClient = new HaClient(this);
        isTerminating = false;
        downtimeAfterStop = 0;
        guard = cluster.hasAgents ? Agent.guard(this) : null;
        if (scheduler.now == 0) {
            listen();
        } else {
            after(scheduler.between(1000, 4000), this::listen);
        }
    }

    private void listen() {
        isListening = !isTerminating;
        replicas.start();
        every(
                TICK_MS,
                () -> {
                    ha.tick();
                    haClient.tick();
                });
    }

    @Override
    boolean isListening() {
        return isListening;
    }

    /** Runs the next step of a thread that the kernel may preempt first. */
    void preempt(Runnable step) {
        if (cluster.schedule.hasSlowThreads && scheduler.between(0, 1) == 0) {
            after(scheduler.between(1, 3000), step);
        } else {
            step.run();
        }
    }

    /** Deletes the Pod: the preStop hook runs, and then the JVM gets SIGTERM. */
    void stop(int downtime) {
        if (isUp && !isStopping()) {
            downtimeAfterStop = downtime;
            if (guard != null && guard.startPreStop()) {
                after((cluster.schedule.forwards ? 3 : 1) * PRE_STOP_TIMEOUT_MS, this::terminate);
            } else {
                after(0, this::terminate);
            }
        }
    }

    boolean isStopping() {
        return downtimeAfterStop > 0;
    }

    /** The ports close at once, but the connection to the controllers only 6 to 13 s later. */
    void terminate() {
        if (!isTerminating) {
            trace("gets SIGTERM");
            isTerminating = true;
            closePorts();
            after(scheduler.between(6000, 13_000), () -> cluster.crash(this, downtimeAfterStop));
        }
    }

    private void closePorts() {
        isListening = false;
        ha.closeConnections();
        haClient.stop();
        cluster.nameServers.forEach(
                nameServer -> tell(nameServer, () -> nameServer.unregister(this)));
    }

    @Override
    void onExit() {
        closePorts();
        cluster.controllers.forEach(
                controller -> tell(controller, () -> controller.onInactive(this)));
    }

    boolean isFenced() {
        return minInSyncReplicas != cluster.schedule.minInSyncReplicas;
    }

    @Override
    void serve(Request request, Consumer<Response> reply) {
        switch (request.code) {
            case Wire.GET_BROKER_HA_STATUS:
                reply.accept(
                        replicas.master == null
                                ? Wire.error(Wire.SYSTEM_ERROR)
                                : Wire.success(
                                        replicas.isMaster() ? ha.status() : haClient.status()));
                break;
            case Wire.GET_BROKER_CONFIG:
                StringBuilder text = new StringBuilder();
                config.forEach(
                        (key, value) -> text.append(key).append('=').append(value).append('\n'));
                reply.accept(Wire.success(text.toString()));
                break;
            case Wire.UPDATE_BROKER_CONFIG:
                trace("applies " + request.body.replace('\n', ' '));
                configure(request.body);
                if (request.body.contains("brokerPermission=")) {
                    replicas.register(() -> reply.accept(Wire.success("")));
                } else {
                    reply.accept(Wire.success(""));
                }
                break;
            case Wire.EXCHANGE_BROKER_HA_INFO:
                haClient.setAddress(Wire.field(request, "masterHaAddress"), true);
                reply.accept(Wire.success(""));
                break;
            case Wire.NOTIFY_BROKER_ROLE_CHANGED:
                replicas.changeRole(notification(request), true);
                replicas.whenIdle(() -> reply.accept(Wire.success("")));
                break;
            default:
                super.serve(request, reply);
        }
    }

    private void configure(String lines) {
        for (String line : lines.split("\n")) {
            String[] entry = line.split("=", 2);
            config.put(entry[0], entry[1]);
        }
        minInSyncReplicas = Integer.parseInt(config.get("minInSyncReplicas"));
    }

    private SyncState notification(Request request) {
        int members = 0;
        for (Json member : Json.parse(request.body).get("syncStateSet").items()) {
            members |= 1 << member.number(0);
        }
        Broker master = cluster.brokers.get(Wire.number(request, "masterBrokerId") - 1);
        return new SyncState(
                master,
                Wire.number(request, "masterEpoch"),
                members,
                Wire.number(request, "syncStateSetEpoch"));
    }
}
