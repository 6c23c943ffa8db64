package dev.rmq.agent.simulation;

import java.util.Arrays;

/** The directed links between nodes. Traffic within a node is never cut or delayed. */
final class Network {
    /** Linux's minimum retransmission timeout. It doubles after each attempt. */
    static final int RETRANSMIT_MS = 200;

    final int nodes;

    /** How far each node's wall clock is from the simulated time. */
    final long[] clockOffsets;

    private final Scheduler scheduler;
    private final int[][] cuts;
    private final int[][] delays;
    private final long[][] changedAt;

    Network(Scheduler scheduler, int nodes, int skewMillis) {
        this.scheduler = scheduler;
        this.nodes = nodes;
        clockOffsets = new long[nodes];
        Arrays.setAll(
                clockOffsets,
                node -> 1_800_000_000_000L + scheduler.between(-skewMillis, skewMillis));
        cuts = new int[nodes][nodes];
        delays = new int[nodes][nodes];
        changedAt = new long[nodes][nodes];
    }

    /** Faults can overlap, so each one adds to a link, and later subtracts the same amounts. */
    void degrade(int from, int to, int cut, int delayMillis) {
        if (from != to) {
            cuts[from][to] += cut;
            delays[from][to] += delayMillis;
            changedAt[from][to] = scheduler.now;
        }
    }

    boolean isOpen(int from, int to) {
        return cuts[from][to] == 0;
    }

    boolean isConnected(int a, int b) {
        return isOpen(a, b) && isOpen(b, a);
    }

    int delay(int from, int to) {
        return delays[from][to];
    }

    int latency(int from, int to) {
        return from == to ? 1 : scheduler.between(1, 3) + delays[from][to];
    }

    /** Returns true if neither direction was cut or delayed during the last {@code millis}. */
    boolean wasHealthy(int a, int b, int millis) {
        return isConnected(a, b)
                && delays[a][b] + delays[b][a] == 0
                && scheduler.now - Math.max(changedAt[a][b], changedAt[b][a]) >= millis;
    }
}
