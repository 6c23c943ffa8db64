package dev.rmq.agent;

import dev.rmq.agent.remoting.Client;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The periodic tasks of the agent inside a server's JVM. */
public final class Background {
    /** One round of a task. */
    public interface Task {
        void run() throws Exception;
    }

    private Background() {}

    /** Runs a task in a daemon thread, again after each pause. A new kind of failure is logged. */
    public static void repeat(String name, long pauseMs, Task task) {
        Thread thread = Client.daemon(() -> loop(name, pauseMs, task));
        thread.setName(name);
        thread.start();
    }

    private static void loop(String name, long pauseMs, Task task) {
        for (String last = ""; ; LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs))) {
            try {
                task.run();
                last = "";
            } catch (Exception | LinkageError | OutOfMemoryError e) {
                if (!last.equals(describe(e))) {
                    Pod.AGENT.log(name + " is waiting: " + describe(e));
                }
                last = describe(e);
            }
        }
    }

    /** The agent's own failures have a message for the operator. */
    public static String describe(Throwable failure) {
        boolean isOwn = failure instanceof IllegalStateException && failure.getMessage() != null;
        return isOwn ? failure.getMessage() : failure.toString();
    }
}
