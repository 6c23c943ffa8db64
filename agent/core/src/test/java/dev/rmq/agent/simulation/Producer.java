package dev.rmq.agent.simulation;

import dev.rmq.agent.remoting.Response.Outcome;

/** A synchronous producer. It keeps its route while no name server responds. */
final class Producer extends Jvm {
    private static final int TIMEOUT_MS = 3000;

    long acknowledgedAt;
    long longestGap;

    private final int routeIntervalMillis;
    private Broker route;
    private int nameServer;

    Producer(Cluster cluster, String name, int node, int routeIntervalMillis) {
        super(cluster, name, node);
        this.routeIntervalMillis = routeIntervalMillis;
        nameServer = scheduler.between(0, 2);
    }

    @Override
    void onStart() {
        route = cluster.raft.state.master;
        every(routeIntervalMillis, this::updateRoute);
        send();
    }

    private void updateRoute() {
        int index = nameServer;
        NameServer asked = cluster.nameServers.get(index);
        rpc.<Broker>call(
                asked,
                TIMEOUT_MS,
                reply -> reply.accept(asked.master),
                (outcome, master) -> {
                    if (outcome == Outcome.ANSWERED) {
                        route = master;
                    } else {
                        nameServer = (index + 1) % cluster.nameServers.size();
                    }
                });
    }

    private void send() {
        Broker broker = route;
        if (broker == null) {
            after(routeIntervalMillis / 4, this::send);
            return;
        }
        int message = cluster.ledger.newMessage();
        rpc.<Boolean>call(
                broker,
                TIMEOUT_MS,
                reply -> broker.ha.put(message, reply),
                (outcome, isStored) -> {
                    if (Boolean.TRUE.equals(isStored)) {
                        cluster.ledger.onAcknowledged(message);
                        longestGap = Math.max(longestGap, scheduler.now - acknowledgedAt);
                        acknowledgedAt = scheduler.now;
                    }
                    after(scheduler.between(20, 700), this::send);
                });
    }
}
