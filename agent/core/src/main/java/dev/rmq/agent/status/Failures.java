package dev.rmq.agent.status;

import dev.rmq.agent.json.JsonObject;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Response.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The requests that failed or were skipped. No entry contains a credential. */
final class Failures {
    /** Further failures with the same server, request and kind are only counted. */
    private static final int MAX_ALIKE = 10;

    private static final int MAX_DETAIL_LENGTH = 200;
    private static final int REQUEST_CODE_NOT_SUPPORTED = 3;
    private static final int NO_PERMISSION = 16;

    private final Map<String, List<JsonObject>> entries = new TreeMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final Settings settings;

    Failures(Settings settings) {
        this.settings = settings;
    }

    /**
     * Records a call that did not succeed. {@code isKnown} is true if the server responded before.
     */
    void add(Call call, boolean isKnown, int timeoutMillis) {
        Response response = call.response;
        if (response.isAnswered()) {
            addRejection(call);
        } else if (response.outcome == Outcome.UNRESOLVED) {
            add(call, "dns", "the host name does not resolve");
        } else if (response.isConnectFailure()) {
            add(
                    call,
                    "unreachable",
                    response.outcome == Outcome.REFUSED
                            ? "connection refused"
                            : "cannot connect to the host");
        } else if (call.isLate) {
            add(call, "timeout", "no response within " + timeoutMillis / 1000 + " s");
        } else if (isKnown) {
            add(
                    call,
                    "error",
                    "the connection was closed, or the response is invalid or too large");
        } else {
            add(
                    call,
                    "tls",
                    "the server closed the connection: it may "
                            + (settings.usesTls ? "not support TLS" : "require TLS"));
        }
    }

    private void addRejection(Call call) {
        Response response = call.response;
        // ACL 1.0 reports a generic error. The remarks of both versions name the user.
        if (response.code == NO_PERMISSION
                || response.remark.matches("(?s).*(Acl|Authentication|Authorization)Exception.*")) {
            add(
                    call,
                    "denied",
                    settings.credentials.isEmpty()
                            ? "the server requires ACL credentials, and none were found"
                            : "the server rejected the ACL credentials, or the user lacks"
                                    + " permission");
            return;
        }
        String remark = response.remark;
        List<String> secrets = new ArrayList<>(settings.credentials);
        // One credential can contain the other.
        secrets.sort(Comparator.comparing(String::length).reversed());
        for (String secret : secrets) {
            remark = remark.replace(secret, "***");
        }
        String detail = "code " + response.code + ": " + remark.split("\n", 2)[0];
        add(
                call,
                response.code == REQUEST_CODE_NOT_SUPPORTED ? "unsupported" : "error",
                detail.substring(0, Math.min(detail.length(), MAX_DETAIL_LENGTH)));
    }

    synchronized void add(Call call, String kind, String detail) {
        String key = call.address + " " + call.query + " " + kind;
        List<JsonObject> alike = entries.computeIfAbsent(key, absent -> new ArrayList<>());
        int excess = counts.merge(key, 1, Integer::sum) - MAX_ALIKE;
        JsonObject entry =
                JsonObject.of("address", call.address)
                        .with("request", call.query.name())
                        .with("kind", kind);
        if (excess > 1) {
            alike.remove(MAX_ALIKE);
        }
        alike.add(
                excess > 0
                        ? entry.with("detail", detail + " (" + excess + " more)")
                                .with("count", excess)
                        : entry.with("detail", detail).with("consumerGroup", call.consumerGroup));
    }

    synchronized List<Object> toJson() {
        List<Object> all = new ArrayList<>();
        entries.values().forEach(all::addAll);
        return all;
    }
}
