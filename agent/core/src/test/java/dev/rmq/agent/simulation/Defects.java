package dev.rmq.agent.simulation;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Response.Outcome;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Known mistakes, planted by distorting a state machine's requests or responses. They depend only
 * on the protocol. Each method returns the defect for one process.
 */
final class Defects {
    private static final int STALE_MS = 15_000;

    private Defects() {}

    /** The master uses only its first name server to prove that it is alive. */
    static Defect singleNameServer() {
        return (agent, server, request, timeout, done) -> {
            boolean isRedirected = agent.isGuard() && server instanceof NameServer;
            agent.transmit(
                    isRedirected ? agent.jvm.cluster.nameServers.get(0) : server,
                    request,
                    timeout,
                    done);
        };
    }

    /** Once a coordinator has removed the master's route, it asks only the controllers for 15 s. */
    static Defect staleEvidence() {
        Map<String, Response> evidence = new HashMap<>();
        long[] decidedAt = {-STALE_MS};
        return (agent, server, request, timeout, done) -> {
            long now = agent.jvm.scheduler.now;
            if (request.code == Wire.UNREGISTER_BROKER) {
                decidedAt[0] = now;
            }
            String key = server + " " + request.code + " " + request.fields;
            Response old = evidence.get(key);
            if (old != null && now - decidedAt[0] < STALE_MS) {
                agent.jvm.after(1, () -> done.accept(old));
                return;
            }
            agent.transmit(
                    server,
                    request,
                    timeout,
                    response -> {
                        if (request.code < 0
                                || request.code == Wire.GET_BROKER_HA_STATUS
                                || request.code == Wire.GET_KV_CONFIG) {
                            evidence.put(key, response);
                        }
                        done.accept(response);
                    });
        };
    }

    /** A coordinator compares the entries of different name servers, so old ones seem to change. */
    static Defect mixedUpNameServers() {
        int[] reads = {0};
        return (agent, server, request, timeout, done) -> {
            List<NameServer> all = agent.jvm.cluster.nameServers;
            boolean isRedirected = request.code == Wire.GET_KV_CONFIG && server == all.get(0);
            agent.transmit(
                    isRedirected ? all.get(reads[0]++ % all.size()) : server,
                    request,
                    timeout,
                    done);
        };
    }

    /** A fence is written and read back, but under a key that the broker ignores. */
    static Defect noFence() {
        return (agent, server, request, timeout, done) -> {
            Request harmless =
                    request.code != Wire.UPDATE_BROKER_CONFIG
                            ? request
                            : new Request(
                                    request.code,
                                    request.body.replace("minInSyncReplicas=", "ignored="));
            agent.transmit(
                    server,
                    harmless,
                    timeout,
                    response -> {
                        boolean isFenced =
                                request.code == Wire.GET_BROKER_CONFIG
                                        && response.text().contains("ignored=");
                        done.accept(
                                !isFenced
                                        ? response
                                        : Wire.success(
                                                response.text()
                                                        .replace("minInSyncReplicas=", "real=")
                                                        .replace(
                                                                "ignored=", "minInSyncReplicas=")));
                    });
        };
    }

    /** A master always believes that it reaches its replicas, so its lease never expires. */
    static Defect noLease() {
        return (agent, server, request, timeout, done) -> {
            if (agent.isGuard() && request.code < 0) {
                agent.jvm.after(1, () -> done.accept(Response.of(Outcome.ANSWERED)));
            } else {
                agent.transmit(server, request, timeout, done);
            }
        };
    }

    /** A broker's own agent never lifts a fence. */
    static Defect permanentFence() {
        return (agent, server, request, timeout, done) -> {
            String unfenced =
                    "minInSyncReplicas=" + agent.jvm.cluster.schedule.minInSyncReplicas + "\n";
            agent.transmit(
                    server,
                    request.body.startsWith(unfenced)
                            ? new Request(Wire.GET_BROKER_CONFIG)
                            : request,
                    timeout,
                    done);
        };
    }
}
