package dev.rmq.agent.simulation;

import dev.rmq.agent.ha.Actions;
import dev.rmq.agent.ha.BrokerGuard;
import dev.rmq.agent.ha.Coordinator;
import dev.rmq.agent.ha.Group;
import dev.rmq.agent.ha.Member;
import dev.rmq.agent.ha.RecordingRelay;
import dev.rmq.agent.ha.StateMachine;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;

/** Runs a production state machine in a simulated JVM, as {@code EventLoop} does in a real one. */
final class Agent implements Actions {
    final Jvm jvm;
    final Broker broker;

    /** When this agent last changed the master's config, which starts a switchover. */
    long fencedMasterAt = Long.MIN_VALUE / 2;

    private final Cluster cluster;
    private final RpcClient rpc;
    private final Defect defect;
    private StateMachine machine;
    private boolean isAlive;
    private boolean isPreStopWaiting;

    private Agent(Jvm jvm, Broker broker) {
        this.jvm = jvm;
        this.broker = broker;
        cluster = jvm.cluster;
        rpc = new RpcClient(jvm);
        defect = cluster.defects.get();
        jvm.every(
                StateMachine.TICK_MS,
                () -> {
                    machine.onTick(jvm.scheduler.now);
                    if (isPreStopWaiting) {
                        ((BrokerGuard) machine)
                                .onPreStop(
                                        jvm.scheduler.now,
                                        cluster.schedule.forwards ? new RecordingRelay() : null);
                    }
                });
    }

    static Agent guard(Broker broker) {
        Agent agent = new Agent(broker, broker);
        agent.machine = new BrokerGuard(agent.group(), true, agent.seed(), agent);
        return agent;
    }

    /** Returns the sidecar container of a broker's Pod. */
    static Jvm sidecar(Broker broker) {
        return new Jvm(broker.cluster, "coordinator-" + broker.node, broker.node) {
            @Override
            void onStart() {
                if (cluster.hasAgents) {
                    Agent agent = new Agent(this, broker);
                    agent.machine =
                            new Coordinator(
                                    agent.group(),
                                    broker.ip,
                                    Collections.emptySet(),
                                    agent.seed(),
                                    agent);
                }
            }
        };
    }

    boolean isGuard() {
        return jvm == broker;
    }

    private long seed() {
        return (long) jvm.scheduler.between(1, 1 << 30) << 20;
    }

    private Group group() {
        Properties config = new Properties();
        config.setProperty("brokerClusterName", "cluster");
        config.setProperty("brokerName", Cluster.GROUP);
        config.setProperty("brokerIP1", broker.ip);
        config.setProperty("brokerIP2", broker.name);
        config.setProperty("haListenPort", "" + Broker.HA_PORT);
        config.setProperty("namesrvAddr", Cluster.addresses(cluster.nameServers));
        config.setProperty("controllerAddr", Cluster.addresses(cluster.controllers));
        config.setProperty("minInSyncReplicas", "" + cluster.schedule.minInSyncReplicas);
        config.setProperty("haSendHeartbeatInterval", "" + HaService.HEARTBEAT_MS);
        config.setProperty("authenticationEnabled", "" + cluster.schedule.hasAcl);
        List<Member> members = new ArrayList<>();
        for (Broker peer : cluster.brokers) {
            members.add(new Member(peer.name, peer.ip, peer.name, Broker.PORT, Broker.HA_PORT));
        }
        return new Group(broker.name, config, members);
    }

    /** Returns false if the hook returns at once, because the broker is not reported alive. */
    boolean startPreStop() {
        isPreStopWaiting = isAlive;
        return isAlive;
    }

    @Override
    public void send(int id, String address, Request request, int timeoutMillis) {
        Jvm server = address.startsWith("127.0.0.1:") ? broker : cluster.resolve(address);
        defect.send(
                this,
                server,
                request,
                timeoutMillis,
                response -> machine.onResponse(jvm.scheduler.now, id, response));
    }

    /** Sends a request over the simulated network. */
    void transmit(Jvm server, Request request, int timeoutMillis, Consumer<Response> done) {

        while (request.code == Wire.ELECT_MASTER && !cluster.atElection.isEmpty()) {
            cluster.atElection.poll().start();
        }
        if (!jvm.isUp) {
            return;
        }
        cluster.invariants.onRequest(this, server, request);
        if (request.code < 0) {
            rpc.connect(server, timeoutMillis, outcome -> done.accept(Response.of(outcome)));
            return;
        }
        rpc.<Response>call(
                server,
                timeoutMillis,
                reply -> server.serve(request, reply),
                (outcome, response) ->
                        done.accept(
                                response == null
                                        ? Response.of(outcome)
                                        : new Response(
                                                response.code,
                                                response.remark,
                                                response.fields,
                                                response.body,
                                                jvm.wallClock())));
    }

    @Override
    public void log(String line) {
        jvm.scheduler.trace(isGuard() ? "guard-" + broker.node : jvm, line);
    }

    /** The kubelet acts at its next liveness probe. */
    @Override
    public void restartBroker(String reason) {
        log(reason);
        cluster.invariants.onIntervention(this, reason);
        int failed = broker.incarnation;
        cluster.during(
                jvm.scheduler.between(1, 10_000),
                () -> {
                    if (broker.incarnation == failed) {
                        broker.stop(1000);
                    }
                });
    }

    @Override
    public void reportHealth(boolean alive, boolean ready) {
        isAlive = alive;
    }

    @Override
    public void finishPreStop() {
        isPreStopWaiting = false;
        broker.after(StateMachine.TICK_MS, broker::terminate);
    }
}
