package dev.rmq.agent.simulation;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A process on a node. While it is paused, its kernel accepts connections and queues input. */
class Jvm {
    final Cluster cluster;
    final Scheduler scheduler;
    final String name;
    final int node;
    final RpcClient rpc = new RpcClient(this);

    /** Changes at each exit, which cancels the timers and connections of the old process. */
    int incarnation;

    boolean isUp;

    private final Map<Object, List<Runnable>> queuedByThread = new LinkedHashMap<>();
    private int outages;
    private int pauses;
    private long runningSince;

    Jvm(Cluster cluster, String name, int node) {
        this.cluster = cluster;
        this.name = name;
        this.node = node;
        scheduler = cluster.scheduler;
    }

    void onStart() {}

    void onExit() {}

    /** Handles a request in RocketMQ's protocol. */
    void serve(Request request, Consumer<Response> reply) {
        throw new AssertionError(name + " does not support request " + request.code);
    }

    boolean isListening() {
        return isUp;
    }

    final void start() {
        isUp = true;
        runningSince = scheduler.now;
        onStart();
    }

    /** Ends the process. It stays down until each call has a matching {@link #restart}. */
    final void kill() {
        outages++;
        if (isUp) {
            trace("exits");
            onExit();
            isUp = false;
            incarnation++;
            queuedByThread.clear();
        }
    }

    final void restart() {
        if (--outages == 0) {
            trace("starts");
            start();
        }
    }

    final void pause() {
        pauses++;
    }

    /** Threads resume in any order, and each handles its own input in order. */
    final void resume() {
        if (--pauses == 0) {
            runningSince = scheduler.now;
            List<List<Runnable>> threads = new ArrayList<>(queuedByThread.values());
            queuedByThread.clear();
            scheduler.shuffle(threads);
            int resumed = incarnation;
            threads.forEach(tasks -> tasks.forEach(task -> run(resumed, tasks, task)));
        }
    }

    final boolean isRunning() {
        return isUp && pauses == 0;
    }

    final boolean wasRunning(int millis) {
        return isRunning() && scheduler.now - runningSince >= millis;
    }

    final boolean reaches(Jvm other) {
        return cluster.network.isConnected(node, other.node);
    }

    /** Runs a task now, or after a pause. Drops it if the given incarnation has exited. */
    final void run(int owner, Object thread, Runnable task) {
        if (!isUp || owner != incarnation) {
            return;
        }
        if (pauses == 0) {
            task.run();
        } else {
            queuedByThread.computeIfAbsent(thread, key -> new ArrayList<>()).add(task);
        }
    }

    final void after(long delay, Runnable task) {
        int owner = incarnation;
        scheduler.after(delay, () -> run(owner, task, task));
    }

    /** Repeats a task, starting at a random point of the period. */
    final void every(int period, Runnable task) {
        after(
                scheduler.between(1, period),
                new Runnable() {
                    @Override
                    public void run() {
                        after(period, this);
                        task.run();
                    }
                });
    }

    /** Delivers a one-way message, unless the link is cut. */
    final void tell(Jvm receiver, Runnable message) {
        if (reaches(receiver)) {
            int owner = receiver.incarnation;
            scheduler.after(
                    cluster.network.latency(node, receiver.node),
                    () -> receiver.run(owner, this, message));
        }
    }

    final long wallClock() {
        return scheduler.now + cluster.network.clockOffsets[node];
    }

    final void trace(String line) {
        scheduler.trace(name, line);
    }

    @Override
    public final String toString() {
        return name;
    }
}
