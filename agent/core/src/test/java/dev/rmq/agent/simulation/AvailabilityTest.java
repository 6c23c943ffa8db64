package dev.rmq.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.EnumSet;

/** Agents that do nothing would be safe. These tests require them to act, in simulated time. */
public class AvailabilityTest {
    @Test
    public void vanishedMasterIsReplacedBeforeTheControllersNotice() {
        Seeds.check(
                60,
                seed ->
                        new Schedule(seed)
                                .then(Fault.MASTER_VANISHES, Schedule.FOREVER, Schedule.FOREVER),
                run -> {
                    Schedule schedule = run.cluster.schedule;
                    assertTrue(run.lost.isEmpty(), "messages were lost");
                    if (schedule.controllerNodes.get(0) != schedule.firstMaster) {
                        Ledger.Election election = run.cluster.ledger.elections.get(0);
                        assertTrue(election.isFromAgent, "no agent requested the election");
                        long delay = election.time - schedule.lastFaultAt;
                        assertTrue(
                                delay < (schedule.hasClockSkew ? 7200 : 5300),
                                "the election took " + delay + " ms");
                    }
                });
    }

    @Test
    public void stoppedMasterSwitchesOver() {
        Seeds.check(
                60,
                seed -> new Schedule(seed).then(Fault.MASTER_STOP),
                run -> {
                    assertTrue(run.lost.isEmpty(), "messages were lost");
                    long gap = run.cluster.client.longestGap;
                    assertTrue(gap < 4000, "sends failed for " + gap + " ms");
                });
    }

    /** A drain evicts the master together with a name server. */
    @Test
    public void switchoverDoesNotWaitForAnUnresponsiveNameServer() {
        Seeds.check(
                60,
                seed ->
                        new Schedule(seed)
                                .then(Fault.NAME_SERVER_PAUSE, 20_000, 20_000)
                                .then(Fault.MASTER_STOP),
                run -> {
                    assertTrue(run.lost.isEmpty(), "messages were lost");
                    long elected = run.cluster.ledger.elections.get(0).time;
                    long delay = elected - run.cluster.schedule.lastFaultAt;
                    assertTrue(delay < 2000, "the election took " + delay + " ms");
                });
    }

    /** No proposal can change the epoch: the only live broker is the whole SyncStateSet. */
    @Test
    public void masterThatMayWorkAloneContinuesWithoutAProposedReplica() {
        for (long seed = 0; seed < 40; seed++) {
            Schedule schedule =
                    new Schedule(seed)
                            .then(Fault.REPLICAS_CRASH, 1000, 2000)
                            .atJoin(EnumSet.of(Fault.REPLICAS_CRASH), 20_000, 20_000);
            if (schedule.minInSyncReplicas == 1) {
                Run run = Run.withAgents(schedule);
                assertTrue(
                        run.violations().isEmpty() && run.cluster.client.longestGap < 6000,
                        run.toString());
            }
        }
    }

    @Test
    public void shortOutageFencesTheMasterOnlyBriefly() {
        Seeds.check(
                60,
                seed -> new Schedule(seed).then(Fault.MASTER_ISOLATED, 1000, 3000),
                run -> {
                    assertEquals(0, run.cluster.ledger.elections.size(), "elections");
                    assertTrue(
                            run.recoveryMillis < 7000,
                            "recovery took " + run.recoveryMillis + " ms");
                });
    }
}
