package dev.rmq.agent.simulation;

import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SplittableRandom;

/** Simulated time in milliseconds, the source of timing jitter, and the trace of one run. */
final class Scheduler {
    long now;

    private final Random random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final StringBuilder trace = new StringBuilder();
    private long sequence;

    Scheduler(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    void after(long delay, Runnable task) {
        events.add(new Event(now + delay, sequence++, task));
    }

    void runFor(long millis) {
        long end = now + millis;
        while (!events.isEmpty() && events.peek().time <= end) {
            Event event = events.poll();
            now = event.time;
            event.task.run();
        }
        now = end;
    }

    int between(int lowest, int highest) {
        return lowest + random.nextInt(highest - lowest + 1);
    }

    void shuffle(List<?> items) {
        Collections.shuffle(items, random);
    }

    void trace(Object source, String line) {
        trace.append(now).append(" ms ").append(source).append(": ").append(line).append('\n');
    }

    String trace() {
        return trace.toString();
    }

    private static final class Event implements Comparable<Event> {
        final long time;
        final long sequence;
        final Runnable task;

        Event(long time, long sequence, Runnable task) {
            this.time = time;
            this.sequence = sequence;
            this.task = task;
        }

        @Override
        public int compareTo(Event other) {
            return time != other.time
                    ? Long.compare(time, other.time)
                    : Long.compare(sequence, other.sequence);
        }
    }
}
