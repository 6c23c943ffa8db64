package dev.rmq.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.function.Predicate;

/** Without agents, the model must behave as RocketMQ does on real brokers. */
public class ModelTest {
    private static void assertLoses(Fault fault, Predicate<Schedule> condition) {
        Seeds.find(
                "a loss",
                500,
                seed -> new Schedule(seed).then(fault, 10_000, 20_000),
                schedule ->
                        condition.test(schedule) && !Run.withoutAgents(schedule).lost.isEmpty());
    }

    @Test
    public void demotedMasterAcknowledgesWaitingSends() {
        assertLoses(Fault.BROKER_PAUSE, schedule -> schedule.minInSyncReplicas == 2);
    }

    @Test
    public void masterContinuesWithoutTheElectedReplica() {
        Seeds.find(
                "a loss of more than one message per producer",
                500,
                seed -> new Schedule(seed).then(Fault.MASTER_ISOLATED, 12_000, 20_000),
                schedule -> Run.withoutAgents(schedule).lost.cardinality() > 10);
    }

    @Test
    public void controllersReplaceALiveMasterThatTheyCannotReach() {
        assertLoses(Fault.MASTER_CUT_FROM_CONTROLLERS, schedule -> true);
    }

    /** Measured with a vanished master: 16 s. */
    @Test
    public void controllersWaitForAVanishedMaster() {
        for (long seed = 0; seed < 20; seed++) {
            Schedule schedule = new Schedule(seed).then(Fault.MASTER_VANISHES, 40_000, 40_000);
            Run run = Run.withoutAgents(schedule);
            assertTrue(
                    run.lost.isEmpty()
                            && run.cluster.client.longestGap > Controller.HEARTBEAT_TIMEOUT_MS,
                    run.toString());
        }
    }

    @Test
    public void runsAreDeterministic() {
        for (long seed = 0; seed < 10; seed++) {
            assertEquals(
                    Run.withAgents(Schedule.mixed(seed, Fault.ALL)).toString(),
                    Run.withAgents(Schedule.mixed(seed, Fault.ALL)).toString());
        }
    }
}
