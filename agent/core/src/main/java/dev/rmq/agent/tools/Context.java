package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Transport;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** A command's access to servers, environment variables, output and time. */
final class Context {
    private static final int TIMEOUT_MS = 5_000;

    /** For responses that grow with the number of topics, consumer groups or delayed messages. */
    private static final int BULK_TIMEOUT_MS = 30_000;

    final PrintStream out;
    final PrintStream err;
    private final Transport transport;
    private final Map<String, String> environment;
    private final LongSupplier nanoTime;
    private final LongConsumer parkNanos;

    Context(
            Transport transport,
            Map<String, String> environment,
            PrintStream out,
            PrintStream err,
            LongSupplier nanoTime,
            LongConsumer parkNanos) {
        this.transport = transport;
        this.environment = environment;
        this.out = out;
        this.err = err;
        this.nanoTime = nanoTime;
        this.parkNanos = parkNanos;
    }

    String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    /** Returns the addresses in a variable, which are separated by spaces or semicolons. */
    List<String> addresses(String variable) {
        List<String> addresses =
                new ArrayList<>(Arrays.asList(variable(variable).split("[\\s;]+")));
        addresses.remove("");
        return addresses;
    }

    /** Returns the monotonic clock. */
    long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong());
    }

    void sleep(int seconds) {
        long end = nanoTime.getAsLong() + TimeUnit.SECONDS.toNanos(seconds);
        for (long left; (left = end - nanoTime.getAsLong()) > 0; ) {
            parkNanos.accept(left);
        }
    }

    /** Returns the response, whether or not the request succeeded. */
    Response attempt(String address, Request request) {
        return transport.call(address, request, TIMEOUT_MS);
    }

    /** Returns a successful response, or throws {@link Failure}. */
    Response call(String address, Request request) {
        return successful(address, attempt(address, request));
    }

    /** Like {@link #call}, for a large or slow response. */
    Response fetch(String address, Request request) {
        return successful(address, transport.call(address, request, BULK_TIMEOUT_MS));
    }

    static Response successful(String address, Response response) {
        if (!response.isSuccess()) {
            throw new Failure(address + " " + response.problem());
        }
        return response;
    }

    /** Returns the value of a key in a broker's running configuration. */
    String setting(String address, String key) {
        String value = call(address, new Request(RequestCode.GET_BROKER_CONFIG)).property(key);
        if (value == null) {
            throw Failure.malformed(address);
        }
        return value;
    }

    /** Visits each topic's configuration on a broker, and returns the response body. */
    byte[] forEachTopic(String address, BiConsumer<String, Json> visitor) {
        return forEach(address, RequestCode.GET_ALL_TOPIC_CONFIG, "topicConfigTable", visitor);
    }

    /** Visits each consumer group's configuration on a broker, and returns the response body. */
    byte[] forEachConsumerGroup(String address, BiConsumer<String, Json> visitor) {
        return forEach(
                address,
                RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG,
                "subscriptionGroupTable",
                visitor);
    }

    private byte[] forEach(
            String address, int code, String table, BiConsumer<String, Json> visitor) {
        byte[] body = fetch(address, new Request(code)).body;
        try {
            Json.forEachMember(body, table, visitor);
        } catch (IllegalArgumentException e) {
            throw Failure.malformed(address);
        }
        return body;
    }

    /** Returns a value that the response of {@code address} must contain. */
    static Json required(String address, Json value) {
        if (!value.isPresent()) {
            throw Failure.malformed(address);
        }
        return value;
    }

    /** Parses an integer in the response of {@code address}. */
    static long integer(String address, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw Failure.malformed(address);
        }
    }
}
