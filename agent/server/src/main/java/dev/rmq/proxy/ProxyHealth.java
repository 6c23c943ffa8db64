package dev.rmq.proxy;

import dev.rmq.agent.Background;
import dev.rmq.agent.Pod;
import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Transport;
import dev.rmq.install.Installer;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;
import dev.rmq.install.Stage;
import dev.rmq.install.Version;

import java.util.Map;

/** Delays a proxy's start until a master exists, and then reports whether the proxy has routes. */
@Since("5.0.0")
public final class ProxyHealth {
    private static final int TIMEOUT_MS = 3000;
    private static final int INTERVAL_MS = 2000;
    private static final String MASTER_ID = "0";

    private final Transport transport;
    private final Pod pod;
    private final Map<String, String> environment;
    private boolean hasRepairs;

    /** Takes the container's environment. */
    public ProxyHealth(Transport transport, Pod pod, Map<String, String> environment) {
        this.transport = transport;
        this.pod = pod;
        this.environment = environment;
    }

    /** Without a master, a proxy exits at startup. */
    public void awaitMaster() throws InterruptedException {
        while (!hasMaster()) {
            pod.log("waiting for a master broker");
            Thread.sleep(INTERVAL_MS);
        }
    }

    boolean hasMaster() {
        for (String nameServer : environment.get("NAMESRV_ADDR").split(";")) {
            Response route = transport.call(nameServer, routeRequest(), TIMEOUT_MS);
            for (Json group : route.json().get("brokerDatas").items()) {
                if (group.get("brokerAddrs").get(MASTER_ID).isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * A proxy refreshes a route only on request, and serves that request from its cache. Polling
     * keeps the cache current, or the first consumer after a failover would be rejected.
     */
    public void startReports() {
        Background.repeat("rmq-health", INTERVAL_MS, this::report);
    }

    private void report() {
        String proxy = "127.0.0.1:" + environment.get("REMOTING_PORT");
        Response response = transport.call(proxy, routeRequest().forProxy(), TIMEOUT_MS);
        if (response.isAnswered() && !hasRepairs) {
            installRepairs();
            hasRepairs = true;
        }
        pod.reportHealth(response.isAnswered(), response.isSuccess());
    }

    /** A label of the gauge {@code rocketmq_proxy_up} tells Prometheus if a repair is missing. */
    private void installRepairs() {
        boolean isComplete = Installer.install(Stage.PROXY, new ProxyParts()).isEmpty();
        if (Version.RUNNING.isAtLeast("5.1.0")) {
            Label.set(isComplete);
        }
    }

    @Since("5.1.0")
    private static final class Label {
        static void set(boolean isComplete) {
            Map<String, String> labels =
                    Internals.read(null, "proxy.metrics.ProxyMetricsManager#LABEL_MAP");
            labels.put("rmq_agent_complete", String.valueOf(isComplete));
        }
    }

    /** Every broker has a topic with the name of its cluster. */
    private Request routeRequest() {
        return new Request(RequestCode.GET_ROUTEINFO_BY_TOPIC)
                .with("topic", environment.get("CLUSTER_NAME"));
    }
}
