package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Response.Outcome;
import dev.rmq.agent.remoting.Transport;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Scripted servers for concurrent requests. A request without a script waits for its deadline. */
final class FakeServers implements Transport {
    /** The length of the collector's second in these tests. */
    static final int SECOND_MS = 200;

    static final String NAME_SERVER = "ns:9876";
    static final String MASTER = "a:10911";
    static final String REPLICA = "b:10911";

    final Map<String, String> environment = new HashMap<>();
    final AtomicInteger maxInFlightOnMaster = new AtomicInteger();
    Function<String, List<String>> lookup = Collections::singletonList;
    int secondMillis = SECOND_MS;

    /** A request for broker statistics times out if its deadline is shorter than this. */
    int statsMillis;

    private final Map<String, Function<Request, Response>> scripts = new ConcurrentHashMap<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final AtomicInteger inFlightOnMaster = new AtomicInteger();

    /** Creates a name server, a master and a replica, without consumer groups. */
    FakeServers() {
        environment.put("NAMESRV_ADDR", NAME_SERVER);
        respond(
                NAME_SERVER,
                106,
                "{'brokerAddrTable':{'g':{'cluster':'c','brokerAddrs':{0:'a:10911',1:'b:10911'}}}}");
        for (String broker : Arrays.asList(MASTER, REPLICA)) {
            respond(broker, 26, "brokerId=0\n");
            respond(broker, 28, "{'table':{'brokerVersionDesc':'V5_5_0'}}");
            respond(broker, 907, "{'master':" + broker.equals(MASTER) + "}");
            respond(broker, 1007, "{'epochList':[{'epoch':3},{'epoch':4}]}");
        }
        addGroups();
    }

    /** In these methods, an apostrophe stands for a double quote. */
    static Response success(String body) {
        return new Response(
                0,
                "",
                Json.parse("{}"),
                body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                System.currentTimeMillis());
    }

    static Response header(int code, String remark, String fields) {
        return new Response(code, remark, Json.parse(fields.replace('\'', '"')), new byte[0], 0);
    }

    void handle(String address, int code, Function<Request, Response> script) {
        scripts.put(address + " " + code, script);
    }

    void respond(String address, int code, String body) {
        handle(address, code, request -> success(body));
    }

    void silence(String address) {
        scripts.keySet().removeIf(key -> key.startsWith(address + " "));
    }

    /** Gives the master these consumer groups. Each has a lag of 7 in one queue, and no client. */
    void addGroups(String... names) {
        respond(
                MASTER,
                201,
                Arrays.stream(names)
                        .map(name -> "'" + name + "':{}")
                        .collect(Collectors.joining(",", "{'subscriptionGroupTable':{", "}}")));
        respond(
                MASTER,
                208,
                "{'offsetTable':{{'queueId':3,'topic':'t'}:{'brokerOffset':9,'consumerOffset':2,'lastTimestamp':5},"
                    + "{'queueId':4,'topic':'t'}:{'brokerOffset':9,'consumerOffset':9}}}");
        handle(MASTER, 202, request -> header(17, "no such topic", "{}"));
        handle(MASTER, 203, request -> header(206, "not online", "{}"));
        respond(
                MASTER,
                303,
                "{'consumeTimeSpanSet':[{'delayTime':60000,'messageQueue':{'queueId':3}}]}");
        respond(MASTER, 321, "{}");
        respond(MASTER, 43, "{'offsetTable':{'t@billing':{3:2},'t@shipping':{3:8}}}");
    }

    /** Connects clients with these IDs to every consumer group. */
    void connect(String... ids) {
        StringJoiner body = new StringJoiner(",", "{'connectionSet':[", "]}");
        for (int index = 0; index < ids.length; index++) {
            body.add("{'clientId':'" + ids[index] + "','clientAddr':'host:" + index + "'}");
        }
        respond(MASTER, 203, body.toString());
    }

    /** Counts the requests whose address and code, separated by a space, match a pattern. */
    long count(String pattern) {
        return requests.stream().filter(request -> request.matches(pattern)).count();
    }

    Json collect() throws IOException {
        StringWriter out = new StringWriter();
        Settings settings = new Settings(environment, Paths.get("no-such-directory"));
        new Collector(settings, this, new Timing(secondMillis, false), lookup).collect(out);
        return Json.parse(out.toString());
    }

    @Override
    public Response call(String address, Request request, int timeoutMillis) {
        requests.add(address + " " + request.code);
        int weight = address.equals(MASTER) ? 1 : 0;
        maxInFlightOnMaster.accumulateAndGet(inFlightOnMaster.addAndGet(weight), Math::max);
        try {
            Response response =
                    scripts.getOrDefault(address + " " + request.code, any -> null).apply(request);
            if (response == null || request.code == 28 && timeoutMillis < statsMillis) {
                new Tasks().sleepUntil(timeoutMillis);
                return Response.of(Outcome.NO_RESPONSE);
            }
            return response;
        } finally {
            inFlightOnMaster.addAndGet(-weight);
        }
    }
}
