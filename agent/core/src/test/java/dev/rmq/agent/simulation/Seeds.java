package dev.rmq.agent.simulation;

import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Chooses the schedules of a test.
 *
 * <p>The property {@code rmq.simulation.seed} replays one seed and prints its trace. The property
 * {@code rmq.simulation.scale} multiplies the number of seeds.
 */
final class Seeds {
    private static final Long REPLAY = Long.getLong("rmq.simulation.seed");
    private static final int SCALE = Integer.getInteger("rmq.simulation.scale", 1);

    private Seeds() {}

    /** Fails at the first run that violates a rule, or that {@code check} rejects. */
    static void check(int count, LongFunction<Schedule> schedules, Consumer<Run> check) {
        long first = REPLAY == null ? 0 : REPLAY;
        long end = REPLAY == null ? (long) count * SCALE : REPLAY + 1;
        for (long seed = first; seed < end; seed++) {
            Run run = Run.withAgents(schedules.apply(seed));
            if (REPLAY != null) {
                System.out.println(run);
            }
            try {
                if (!run.violations().isEmpty()) {
                    throw new AssertionError(run.violations());
                }
                check.accept(run);
            } catch (AssertionError e) {
                throw new AssertionError(
                        e.getMessage() + "\nReplay with -Drmq.simulation.seed=" + seed + "\n" + run,
                        e);
            }
        }
    }

    static void check(int count, LongFunction<Schedule> schedules) {
        check(count, schedules, run -> {});
    }

    /** Fails unless one of the first {@code count} schedules is an example. */
    static void find(
            String example,
            int count,
            LongFunction<Schedule> schedules,
            Predicate<Schedule> isExample) {
        for (long seed = 0; seed < count; seed++) {
            if (isExample.test(schedules.apply(seed))) {
                return;
            }
        }
        throw new AssertionError("none of " + count + " schedules shows " + example);
    }
}
