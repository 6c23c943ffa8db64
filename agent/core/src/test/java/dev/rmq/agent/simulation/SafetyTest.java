package dev.rmq.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Checks every {@link Rule} on the production state machines, under seeded faults. */
public class SafetyTest {
    @Test
    public void mixedFaults() {
        Seeds.check(900, seed -> Schedule.mixed(seed, Fault.ALL));
    }

    @Test
    public void partitions() {
        Seeds.check(300, seed -> Schedule.mixed(seed, Fault.PARTITIONS));
    }

    @Test
    public void faultsDuringAFailover() {
        Seeds.check(150, seed -> new Schedule(seed).then(Fault.MASTER_ISOLATED).thenAny(Fault.ALL));
        Seeds.check(
                150, seed -> new Schedule(seed).then(Fault.MASTER_ISOLATED).atElection(Fault.ALL));
    }

    @Test
    public void faultsDuringASwitchover() {
        Seeds.check(100, seed -> new Schedule(seed).thenAny(Fault.ALL).then(Fault.MASTER_STOP));
        Seeds.check(100, seed -> new Schedule(seed).then(Fault.MASTER_STOP).atElection(Fault.ALL));
        Seeds.check(
                150,
                seed ->
                        new Schedule(seed)
                                .then(Fault.MASTER_CUT_FROM_CONTROLLERS)
                                .atElection(Fault.ALL));
    }

    @Test
    public void faultsWhileAMasterForwards() {
        Seeds.check(
                100,
                seed ->
                        new Schedule(seed)
                                .withForwarding()
                                .then(Fault.MASTER_STOP)
                                .atElection(Fault.ALL));
        Seeds.check(100, seed -> Schedule.mixed(seed, Fault.ALL).withForwarding());
    }

    @Test
    public void faultsWhileAReplicaJoins() {
        Seeds.check(
                100,
                seed ->
                        new Schedule(seed)
                                .withSlowThreads()
                                .then(Fault.REPLICAS_CRASH, 1000, 3000)
                                .atJoin(Fault.ALL, 1000, 7000));
        Seeds.check(100, seed -> Schedule.mixed(seed, Fault.PARTITIONS).withSlowThreads());
    }

    @Test
    public void pausedVirtualMachines() {
        Seeds.check(150, seed -> new Schedule(seed).then(Fault.VM_PAUSE, 5000, 9000));
        Seeds.check(100, seed -> new Schedule(seed).then(Fault.VM_PAUSE, 1000, 60_000));
        Seeds.check(100, seed -> new Schedule(seed).thenAny(Fault.ALL).then(Fault.VM_PAUSE));
    }

    /** The request has no deadline, so it can replace a master that has lifted its fence. */
    @Test
    public void delayedElection() {
        Defect delay =
                (agent, server, request, timeout, done) -> {
                    if (request.code == Wire.ELECT_MASTER) {
                        agent.jvm.cluster.delay(agent.jvm.node, server.node, 8000, 10);
                    }
                    agent.transmit(server, request, timeout, done);
                };
        for (long seed = 0; seed < 100; seed++) {
            Run run =
                    Run.withDefect(
                            new Schedule(seed).then(Fault.MASTER_ISOLATED, 4500, 5500),
                            () -> delay);
            assertTrue(run.lost.isEmpty(), run.toString());
        }
    }

    @Test
    public void healthyMasterStays() {
        Seeds.check(150, seed -> Schedule.mixed(seed, Fault.HARMLESS));
    }

    @Test
    public void nothingHappensWithoutAFault() {
        Seeds.check(
                20,
                seed -> new Schedule(seed).then(Fault.NONE, 30_000, 30_000),
                run -> assertEquals(0, run.cluster.ledger.elections.size()));
    }
}
