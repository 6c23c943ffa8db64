package dev.rmq.agent.status;

import dev.rmq.agent.remoting.Client;

import java.util.Arrays;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs tasks in parallel. A task can start further tasks. */
final class Tasks {
    private final ExecutorService executor = Executors.newCachedThreadPool(Client::daemon);
    private final Queue<CompletableFuture<?>> pending = new ConcurrentLinkedQueue<>();
    private final long startedAt = System.nanoTime();

    /** Starts a task that {@link #awaitAll} waits for. */
    CompletableFuture<Void> start(Runnable task) {
        CompletableFuture<Void> future = CompletableFuture.runAsync(task, executor);
        pending.add(future);
        return future;
    }

    /** Starts a task whose result may be abandoned. */
    <T> CompletableFuture<T> detach(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, executor);
    }

    /** Waits for all tasks, and throws if one has failed. */
    void awaitAll() {
        while (!pending.isEmpty()) {
            pending.remove().join();
        }
    }

    /**
     * Processes the items in order, {@link Servers#MAX_IN_FLIGHT} at a time, and waits for them.
     */
    <T> void forEach(Collection<T> items, Consumer<T> action) {
        Queue<T> queue = new ConcurrentLinkedQueue<>(items);
        Runnable worker =
                () -> {
                    for (T item = queue.poll(); item != null; item = queue.poll()) {
                        action.accept(item);
                    }
                };
        CompletableFuture<?>[] workers = new CompletableFuture<?>[Servers.MAX_IN_FLIGHT];
        Arrays.setAll(workers, index -> start(worker));
        CompletableFuture.allOf(workers).join();
    }

    /** Returns the milliseconds since the collection began. */
    long elapsed() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedAt);
    }

    void sleepUntil(long elapsedMillis) {
        while (elapsed() < elapsedMillis) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(elapsedMillis - elapsed()));
        }
    }

    /** Returns the result of a task, or the fallback if the task takes too long or fails. */
    static <T> T await(Future<T> task, long millis, T fallback) {
        try {
            return task.get(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return fallback;
        } catch (ExecutionException | TimeoutException e) {
            return fallback;
        }
    }
}
