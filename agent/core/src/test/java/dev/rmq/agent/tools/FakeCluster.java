package dev.rmq.agent.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Scripted servers and a simulated clock. A request without a scripted response times out. */
final class FakeCluster {
    /** Stops a command that is still waiting at {@link #limitSeconds}. */
    static final class StillWaiting extends Error {
        private static final long serialVersionUID = 1;
    }

    final Map<String, String> environment = new HashMap<>();

    long limitSeconds = 90;

    /** Changes to the servers, by the second at which they happen. */
    final TreeMap<Long, Runnable> events = new TreeMap<>();

    private final Map<String, Function<Request, Response>> handlers = new HashMap<>();
    private final Map<Integer, List<String>> requests = new HashMap<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private long nanos;

    static Response response(int code, String fields, String body) {
        return new Response(
                code, code == 0 ? "" : "denied", Json.parse(fields), body.getBytes(UTF_8), 0);
    }

    /** Returns a response body that a real server of this version sent. */
    static String recorded(String version, String name) {
        try {
            String directory = "agent/core/src/test/resources/dev/rmq/agent/tools/recorded";
            return new String(
                    Files.readAllBytes(Paths.get(directory, version, name + ".txt")), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void handle(String address, int code, Function<Request, Response> handler) {
        handlers.put(address + " " + code, handler);
    }

    void respond(String address, int code, String body) {
        handle(address, code, request -> response(0, "{}", body));
    }

    void reject(String address, int code) {
        handle(address, code, request -> response(16, "{}", ""));
    }

    void timeOut(String address, int code) {
        handlers.remove(address + " " + code);
    }

    /**
     * Sets a name server's broker groups. Each is a name followed by {@code ID:"ADDRESS"} pairs.
     */
    void register(String nameServer, String... groups) {
        StringJoiner table = new StringJoiner(",", "{\"brokerAddrTable\":{", "}}");
        for (String group : groups) {
            String[] parts = group.split(" ");
            String addresses = parts.length > 1 ? parts[1] : "0:\"" + group + ":10911\"";
            table.add("\"" + parts[0] + "\":{\"brokerAddrs\":{" + addresses + "}}");
        }
        respond(nameServer, RequestCode.GET_BROKER_CLUSTER_INFO, table.toString());
    }

    /** Returns a context with empty output. */
    Context context() {
        out.reset();
        err.reset();
        return new Context(
                this::call,
                environment,
                new PrintStream(out),
                new PrintStream(err),
                () -> nanos,
                this::advance);
    }

    int run(String command, String... arguments) {
        return Tools.run(command, Arrays.asList(arguments), context());
    }

    String out() {
        return new String(out.toByteArray(), UTF_8);
    }

    String err() {
        return new String(err.toByteArray(), UTF_8);
    }

    long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(nanos);
    }

    /** Returns the requests with this code, each as its time, address, fields and body. */
    List<String> requests(int code) {
        return requests.computeIfAbsent(code, key -> new ArrayList<>());
    }

    private Response call(String address, Request request, int timeoutMillis) {
        requests(request.code)
                .add(
                        (seconds() + "s " + address + " " + request.fields + " " + request.body)
                                .trim());
        Function<Request, Response> handler = handlers.get(address + " " + request.code);
        return handler == null ? Response.of(Response.Outcome.NO_RESPONSE) : handler.apply(request);
    }

    private void advance(long duration) {
        nanos += duration;
        while (!events.isEmpty() && events.firstKey() <= seconds()) {
            events.pollFirstEntry().getValue().run();
        }
        if (seconds() > limitSeconds) {
            throw new StillWaiting();
        }
    }
}
