package dev.rmq.agent.ha;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.StringJoiner;

/** Scripted servers for one state machine: brokers b0 to b2, controller c0 and name server n0. */
final class Servers implements Actions {
    static final String LOCAL = "127.0.0.1:10911";
    static final String MASTER = "{\"master\":true,\"inSyncSlaveNums\":2}";
    static final String RECEIVING = replica(95, 7);

    final List<String> log = new ArrayList<>();
    final List<String> restarts = new ArrayList<>();
    boolean isReady;
    int preStopsFinished;
    long now = 1_000_000;

    private final Map<String, Response> responses = new HashMap<>();
    private final List<String> sent = new ArrayList<>();
    private final Queue<Runnable> deliveries = new ArrayDeque<>();
    private StateMachine machine;

    static String replica(int bytesPerSecond, int offset) {
        return String.format(
                "{\"master\":false,\"haClientRuntimeInfo\":{\"masterAddr\":\"b0:10912\",\"lastReadTimestamp\":1,"
                    + "\"maxOffset\":%d,\"transferredByteInSecond\":%d}}",
                offset, bytesPerSecond);
    }

    static Group group(String self, String... settings) {
        List<Member> members = new ArrayList<>();
        for (String pod : new String[] {"b0", "b1", "b2"}) {
            members.add(new Member(pod, pod, pod, 10911, 10912 + 4 * members.size()));
        }
        Properties config = new Properties();
        String common =
                "brokerClusterName=C brokerName=g namesrvAddr=n0:9876 controllerAddr=c0:9878"
                        + " haListenPort=10916 haSendHeartbeatInterval=500 minInSyncReplicas=2"
                        + " brokerIP1="
                        + self
                        + " brokerIP2="
                        + self;
        for (String setting : (common + " " + String.join(" ", settings)).trim().split(" ")) {
            config.setProperty(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return new Group(self, config, members);
    }

    <T extends StateMachine> T drive(T driven) {
        machine = driven;
        return driven;
    }

    Servers respond(String address, int code, String body) {
        return respond(
                address,
                code,
                new Response(0, "", Json.parse("{}"), body.getBytes(StandardCharsets.UTF_8), 1));
    }

    Servers respond(String address, int code, Response response) {
        responses.put(address + " " + code, response);
        return this;
    }

    Servers status(String address, String body) {
        return respond(address, RequestCode.GET_BROKER_HA_STATUS, body);
    }

    Servers config(String address, int minInSyncReplicas, String brokerIp2, int permission) {
        String text = "brokerIP2=%s\nbrokerPermission=%d\nminInSyncReplicas=%d\n";
        respond(address, RequestCode.UPDATE_BROKER_CONFIG, "");
        return respond(
                address,
                RequestCode.GET_BROKER_CONFIG,
                String.format(text, brokerIp2, permission, minInSyncReplicas));
    }

    /** Sets the controller's view. {@code inSync} lists broker numbers, such as "02". */
    Servers controller(int master, int epoch, String inSync) {
        return controller(master, epoch, inSync, 3);
    }

    /** Only the first {@code registered} brokers have an ID. */
    Servers controller(int master, int epoch, String inSync, int registered) {
        StringJoiner members = new StringJoiner(",");
        StringJoiner others = new StringJoiner(",");
        for (int i = 0; i < registered; i++) {
            String broker =
                    String.format("{\"brokerId\":%d,\"brokerAddress\":\"b%d:10911\"}", i + 1, i);
            (inSync.contains(String.valueOf(i)) ? members : others).add(broker);
        }
        String body =
                "{\"replicasInfoTable\":{\"g\":{\"masterBrokerId\":%d,\"masterAddress\":\"b%d:10911\",\"masterEpoch\":%d,"
                    + "\"syncStateSetEpoch\":9,\"inSyncReplicas\":[%s],\"notInSyncReplicas\":[%s]}}}";
        return respond(
                "c0:9878",
                RequestCode.CONTROLLER_GET_SYNC_STATE_DATA,
                String.format(body, master + 1, master, epoch, members, others));
    }

    void run(int millis) {
        for (int elapsed = 0; elapsed < millis; elapsed += StateMachine.TICK_MS) {
            now += StateMachine.TICK_MS;
            machine.onTick(now);
            while (!deliveries.isEmpty()) {
                deliveries.remove().run();
            }
        }
    }

    /** Returns the requests with this code, as "address {fields}body". */
    List<String> sent(int code) {
        List<String> found = new ArrayList<>();
        for (String request : sent) {
            if (request.startsWith(code + " ")) {
                found.add(request.split(" ", 2)[1]);
            }
        }
        return found;
    }

    @Override
    public void send(int id, String address, Request request, int timeoutMillis) {
        sent.add(request.code + " " + address + " " + request.fields + request.body);
        Response response =
                responses.getOrDefault(
                        address + " " + request.code, Response.of(Response.Outcome.UNREACHABLE));
        deliveries.add(() -> machine.onResponse(now, id, response));
    }

    @Override
    public void log(String line) {
        log.add(line);
    }

    @Override
    public void restartBroker(String reason) {
        restarts.add(reason);
    }

    @Override
    public void reportHealth(boolean isAlive, boolean ready) {
        isReady = ready;
    }

    @Override
    public void finishPreStop() {
        preStopsFinished++;
    }
}
