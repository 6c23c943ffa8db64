package dev.rmq.agent.remoting;

import dev.rmq.agent.json.Json;

import java.nio.charset.StandardCharsets;

/** The result of a request: the server's response, or the reason why there is none. */
public final class Response {
    public static final int SUCCESS = 0;
    public static final int QUERY_NOT_FOUND = 22;
    public static final int SUBSCRIPTION_GROUP_NOT_EXIST = 26;

    /** How far a request got. */
    public enum Outcome {
        /** The server responded, or a TCP probe connected. */
        ANSWERED,
        /** No response arrived in time. The server may be frozen, or this process too slow. */
        NO_RESPONSE,
        /** The host rejected the connection: nothing listens on the port. */
        REFUSED,
        /** A new connection timed out, or there is no route to the host. */
        UNREACHABLE,
        /** The host name did not resolve in time. */
        UNRESOLVED
    }

    public final Outcome outcome;

    /** RocketMQ's response code, or -1 without a response. */
    public final int code;

    public final String remark;
    public final Json fields;
    public final byte[] body;

    /** The wall clock on arrival, in milliseconds. Only for reading the server's timestamps. */
    public final long wallClock;

    /** Creates a server's response. */
    public Response(int code, String remark, Json fields, byte[] body, long wallClock) {
        this(Outcome.ANSWERED, code, remark, fields, body, wallClock);
    }

    private Response(
            Outcome outcome, int code, String remark, Json fields, byte[] body, long wallClock) {
        this.outcome = outcome;
        this.code = code;
        this.remark = remark;
        this.fields = fields;
        this.body = body;
        this.wallClock = wallClock;
    }

    /** Returns a result without a frame: a failure, or a TCP probe that connected. */
    public static Response of(Outcome outcome) {
        return new Response(outcome, -1, "", Json.parse("{}"), new byte[0], 0);
    }

    /** Returns RocketMQ's SYSTEM_ERROR, for a response that arrived but cannot be used. */
    static Response error(String remark) {
        return new Response(1, remark, Json.parse("{}"), new byte[0], 0);
    }

    /** Returns true if the server responded, even with an error. */
    public boolean isAnswered() {
        return outcome == Outcome.ANSWERED;
    }

    /** Returns true if the server reported success. */
    public boolean isSuccess() {
        return code == SUCCESS;
    }

    /** Returns true if a new connection failed, as opposed to a server that is only slow. */
    public boolean isConnectFailure() {
        return outcome == Outcome.REFUSED || outcome == Outcome.UNREACHABLE;
    }

    /** Returns the body as text. */
    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** Returns a value from a body of {@code key=value} lines, or null if the key is missing. */
    public String property(String key) {
        for (String line : text().split("\n")) {
            if (line.startsWith(key + "=")) {
                return line.substring(key.length() + 1).trim();
            }
        }
        return null;
    }

    /** Returns the parsed body, or an absent value if the request failed or the body is invalid. */
    public Json json() {
        try {
            return isSuccess() ? Json.parse(body) : Json.parse("null");
        } catch (IllegalArgumentException malformed) {
            return Json.parse("null");
        }
    }

    /** Describes a failure as a predicate, to follow the server's name. */
    public String problem() {
        if (isAnswered()) {
            return "rejected the request (code " + code + "): " + remark.split("\n", 2)[0];
        }
        if (isConnectFailure()) {
            return outcome == Outcome.REFUSED ? "refused the connection" : "is unreachable";
        }
        return outcome == Outcome.UNRESOLVED ? "does not resolve" : "did not respond";
    }
}
