package dev.rmq.agent.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.BiConsumer;

/** One fault in one run. Its own seed makes the same choices with and without agents. */
final class Injection {
    final Cluster cluster;
    final int millis;

    private final Fault fault;
    private final SplittableRandom random;

    Injection(Cluster cluster, Fault fault, int millis, long seed) {
        this.cluster = cluster;
        this.fault = fault;
        this.millis = millis;
        random = new SplittableRandom(seed);
    }

    void start() {
        trace(millis == Schedule.FOREVER ? "starts" : "starts, for " + millis + " ms");
        fault.action.accept(this);
    }

    private void trace(String line) {
        cluster.scheduler.trace(fault, line);
    }

    int between(int lowest, int highest) {
        return random.nextInt(lowest, highest + 1);
    }

    <T> T any(List<T> items) {
        return prefer(null, items);
    }

    private <T> T prefer(T favorite, List<T> items) {
        T other = items.get(random.nextInt(items.size()));
        T victim = random.nextBoolean() && favorite != null ? favorite : other;
        trace("hits " + victim);
        return victim;
    }

    Broker broker() {
        return prefer(cluster.master(), cluster.brokers);
    }

    Controller controller() {
        return prefer(cluster.raft.leader, cluster.controllers);
    }

    int node() {
        return random.nextInt(4) == 0 ? controller().node : broker().node;
    }

    void freezeNode(int node, BiConsumer<Jvm, Integer> stop) {
        cluster.isolate(node, millis);
        for (Jvm process : cluster.processes) {
            if (process.node == node) {
                stop.accept(process, millis);
            }
        }
    }

    void crashReplicas() {
        Broker master = cluster.master();
        for (Broker broker : cluster.brokers) {
            if (broker != master) {
                cluster.crash(broker, millis);
            }
        }
    }

    void cutMasterFrom(List<? extends Jvm> peers) {
        int direction = direction();
        peers.forEach(peer -> cut(cluster.master().node, peer.node, direction));
    }

    void partition() {
        int[] sides = random.ints(cluster.network.nodes, 0, 5).map(side -> side / 2).toArray();
        sides[cluster.master().node] = 0;
        trace("sides by node, where 2 reaches both: " + Arrays.toString(sides));
        int direction = direction();
        for (int a = 0; a < sides.length; a++) {
            for (int b = 0; b < sides.length; b++) {
                if (sides[a] == 0 && sides[b] == 1) {
                    cut(a, b, direction);
                }
            }
        }
    }

    private int direction() {
        int direction = random.nextInt(4);
        trace(
                direction == 0
                        ? "outbound only"
                        : direction == 1 ? "inbound only" : "both directions");
        return direction;
    }

    private void cut(int a, int b, int direction) {
        if (direction != 1) {
            cluster.cut(a, b, millis);
        }
        if (direction != 0) {
            cluster.cut(b, a, millis);
        }
    }

    void cutRandomLinks() {
        StringJoiner links = new StringJoiner(" ");
        for (int from = 0; from < cluster.network.nodes; from++) {
            for (int to = 0; to < cluster.network.nodes; to++) {
                if (random.nextInt(from == cluster.master().node ? 2 : 8) == 0) {
                    cluster.cut(from, to, millis);
                    links.add(from + ">" + to);
                }
            }
        }
        trace("cuts " + links);
    }

    void delayNode(int lowest, int highest) {
        int node = node();
        int delay = between(lowest, highest);
        trace("adds " + delay + " ms in each direction");
        for (int other = 0; other < cluster.network.nodes; other++) {
            cluster.delay(node, other, delay, millis);
            cluster.delay(other, node, delay, millis);
        }
    }

    void starveCoordinators() {
        int longest = between(200, 3000);
        cluster.during(millis, () -> {});
        for (Jvm sidecar : cluster.sidecars) {
            for (int at = 0; at < millis; at += between(2, 100)) {
                int pause = between(50, longest);
                cluster.scheduler.after(at, () -> cluster.pause(sidecar, pause));
                at += pause;
            }
        }
    }
}
