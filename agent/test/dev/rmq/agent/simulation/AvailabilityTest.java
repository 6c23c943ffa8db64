package dev.rmq.agent.simulation;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import org.junit.Test;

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
                    assertTrue("messages were lost", run.lost.isEmpty());
                    if (schedule.controllerNodes.get(0) != schedule.firstMaster) {
                        Ledger.Election election = run.cluster.ledger.elections.get(0);
                        assertTrue("no agent requested the election", election.isFromAgent);
                        long delay = election.time - schedule.lastFaultAt;
                        assertTrue(
                                "the election took " + delay + " ms",
                                delay < (schedule.hasClockSkew ? 7200 : 5300));
                    }
                });
    }

    @Test
    public void stoppedMasterSwitchesOver() {
        Seeds.check(
                60,
                seed -> new Schedule(seed).then(Fault.MASTER_STOP),
                run -> {
                    assertTrue("messages were lost", run.lost.isEmpty());
                    long gap = run.cluster.client.longestGap;
                    assertTrue("sends failed for " + gap + " ms", gap < 4000);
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
                    assertTrue("messages were lost", run.lost.isEmpty());
                    long elected = run.cluster.ledger.elections.get(0).time;
                    long delay = elected - run.cluster.schedule.lastFaultAt;
                    assertTrue("the election took " + delay + " ms", delay < 2000);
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
                        run.toString(),
                        run.violations().isEmpty() && run.cluster.client.longestGap < 6000);
            }
        }
    }

    @Test
    public void shortOutageFencesTheMasterOnlyBriefly() {
        Seeds.check(
                60,
                seed -> new Schedule(seed).then(Fault.MASTER_ISOLATED, 1000, 3000),
                run -> {
                    assertEquals("elections", 0, run.cluster.ledger.elections.size());
                    assertTrue(
                            "recovery took " + run.recoveryMillis + " ms",
                            run.recoveryMillis < 7000);
                });
    }
}
