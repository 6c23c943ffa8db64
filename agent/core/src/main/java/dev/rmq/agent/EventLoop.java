package dev.rmq.agent;

import dev.rmq.agent.ha.Actions;
import dev.rmq.agent.ha.StateMachine;
import dev.rmq.agent.remoting.Client;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Transport;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Runs a state machine on one thread, and performs its actions. */
public final class EventLoop implements Actions {
    private static final int RELOAD_INTERVAL_MS = 10_000;

    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private final ExecutorService workers = Executors.newCachedThreadPool(Client::daemon);
    private final Transport transport;
    private final Pod pod;
    private StateMachine machine;
    private Future<?> healthReport;

    public EventLoop(Transport transport, Pod pod) {
        this.transport = transport;
        this.pod = pod;
    }

    public static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Runs an event on the loop's thread. */
    void post(Runnable event) {
        events.add(event);
    }

    /** Never returns normally. {@code onTick} runs on the loop's thread and must not block. */
    public void run(StateMachine decisions, Runnable onTick) throws InterruptedException {
        machine = decisions;
        long tickAt = now();
        long reloadAt = tickAt + RELOAD_INTERVAL_MS;
        while (true) {
            Runnable event = events.poll(tickAt - now(), TimeUnit.MILLISECONDS);
            if (event != null) {
                event.run();
                continue;
            }
            tickAt = now() + StateMachine.TICK_MS;
            machine.onTick(now());
            onTick.run();
            if (tickAt >= reloadAt) {
                reloadAt = tickAt + RELOAD_INTERVAL_MS;
                workers.execute(
                        () -> pod.reloadGroup(group -> post(() -> machine.onGroupChanged(group))));
            }
        }
    }

    @Override
    public void send(int id, String address, Request request, int timeoutMillis) {
        long deadline = now() + timeoutMillis;
        workers.execute(() -> {
            Response[] result = {Response.of(Response.Outcome.NO_RESPONSE)};
            try {
                // A worker that starts late must not act on a decision that is out of date.
                long remaining = deadline - now();
                if (remaining * 4 >= timeoutMillis * 3L) {
                    result[0] = transport.call(address, request, (int) remaining);
                }
            } finally {
                post(() -> machine.onResponse(now(), id, result[0]));
            }
        });
    }

    @Override
    public void log(String line) {
        pod.log(line);
    }

    @Override
    public void restartBroker(String reason) {
        pod.log(reason);
        pod.requestRestart(reason);
    }

    @Override
    public void reportHealth(boolean isAlive, boolean isReady) {
        // A stalled disk must not delay fencing.
        if (healthReport == null || healthReport.isDone()) {
            healthReport = workers.submit(() -> pod.reportHealth(isAlive, isReady));
        }
    }

    @Override
    public void finishPreStop() {
        pod.finishPreStop();
    }
}
