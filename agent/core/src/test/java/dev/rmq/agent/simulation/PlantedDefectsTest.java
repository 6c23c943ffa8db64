package dev.rmq.agent.simulation;

import org.junit.jupiter.api.Test;

import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Shows that the rules can fail: each defect breaks one in a schedule that is clean without it. */
public class PlantedDefectsTest {
    private static void assertCaught(
            Supplier<Defect> defect, Rule rule, LongFunction<Schedule> schedules) {
        Seeds.find(
                "a violation of " + rule,
                1000,
                schedules,
                schedule ->
                        Run.withDefect(schedule, defect).violations().containsKey(rule)
                                && Run.withAgents(schedule).violations().isEmpty());
    }

    @Test
    public void witnessThatDependsOnItsFirstNameServer() {
        assertCaught(
                Defects::singleNameServer,
                Rule.WITNESS_IS_HEARD,
                seed -> new Schedule(seed).then(Fault.MASTER_CUT_FROM_REPLICAS));
    }

    @Test
    public void electionOnStaleEvidence() {
        assertCaught(
                Defects::staleEvidence,
                Rule.EVIDENCE_IS_FRESH,
                seed -> new Schedule(seed).then(Fault.MASTER_ISOLATED));
    }

    @Test
    public void oldRequestThatMovesAHealthyMaster() {
        assertCaught(
                Defects::mixedUpNameServers,
                Rule.HEALTHY_MASTER_STAYS,
                seed -> Schedule.mixed(seed, Fault.HARMLESS));
    }

    @Test
    public void pausedMasterWithoutTheReplicationGuard() {
        Seeds.find(
                "a loss",
                100,
                seed -> new Schedule(seed).withInertGuard().then(Fault.VM_PAUSE, 5000, 9000),
                schedule -> Run.withAgents(schedule).violations().containsKey(Rule.NO_LOSS));
    }

    @Test
    public void switchoverWithoutAFence() {
        assertCaught(
                Defects::noFence,
                Rule.NO_LOSS,
                seed -> new Schedule(seed).withInertGuard().then(Fault.MASTER_STOP));
    }

    @Test
    public void masterWithoutALease() {
        assertCaught(
                Defects::noLease,
                Rule.NO_LOSS,
                seed -> new Schedule(seed).withInertGuard().then(Fault.MASTER_ISOLATED));
    }

    @Test
    public void fenceThatIsNeverLifted() {
        assertCaught(
                Defects::permanentFence,
                Rule.RECOVERS,
                seed -> new Schedule(seed).then(Fault.MASTER_ISOLATED));
    }
}
