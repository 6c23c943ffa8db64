package dev.rmq.agent.status;

import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Transport;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Sends requests with deadlines and bounded concurrency, and records their failures. */
final class Servers {
    /** The limit per server. It equals the number of connections that the client keeps open. */
    static final int MAX_IN_FLIGHT = 3;

    private static final int MAX_ATTEMPTS = 6;
    private static final int CONSUMER_NOT_ONLINE = 206;
    private static final int TOPIC_NOT_EXIST = 17;

    final Tasks tasks = new Tasks();
    final Timing timing;
    final Failures failures;
    private final Transport transport;
    private final Map<String, Semaphore> permits = new ConcurrentHashMap<>();
    private final Set<String> responded = ConcurrentHashMap.newKeySet();
    private final Set<String> silent = ConcurrentHashMap.newKeySet();

    Servers(Transport transport, Timing timing, Failures failures) {
        this.transport = transport;
        this.timing = timing;
        this.failures = failures;
    }

    boolean hasResponded(String address) {
        return responded.contains(address);
    }

    /**
     * Sends a request and returns what {@code reader} extracts, or null after recording a failure.
     */
    <T> T ask(Call call, Function<Response, T> reader) {
        Semaphore permit =
                permits.computeIfAbsent(call.address, key -> new Semaphore(MAX_IN_FLIGHT));
        permit.acquireUninterruptibly();
        try {
            if (silent.contains(call.address)) {
                failures.add(call, "skipped", "the server stopped responding");
                return null;
            }
            if (tasks.elapsed() > timing.cutoff(call)) {
                failures.add(call, "skipped", "the collector reached its time limit");
                return null;
            }
            send(call, timing.timeout(call.query));
            // A timeout of a forwarded request is the consumer's fault.
            boolean isForwarded = call.query == Query.GET_CONSUMER_RUNNING_INFO;
            if (!call.isAnswered() && call.isLate && !isForwarded) {
                silent.add(call.address);
            }
        } finally {
            permit.release();
        }
        return read(call, reader);
    }

    /**
     * Sends a request to an address that can be a load balancer with a failed backend. Until one
     * attempt gets a response, further attempts open new connections. They share one deadline.
     */
    Call sendBalanced(String address, Query query) {
        long deadline = tasks.elapsed() + timing.timeout;
        CompletableFuture<Call> answered = new CompletableFuture<>();
        List<CompletableFuture<Call>> attempts = new ArrayList<>();
        do {
            int remaining = (int) Math.max(1, deadline - tasks.elapsed());
            CompletableFuture<Call> attempt =
                    tasks.detach(() -> {
                        Call call = new Call(address, query);
                        send(call, remaining);
                        if (call.isAnswered()) {
                            answered.complete(call);
                        }
                        return call;
                    });
            attempts.add(attempt);
            Tasks.await(CompletableFuture.anyOf(attempt, answered), timing.timeout / 8, null);
        } while (!answered.isDone() && attempts.size() < MAX_ATTEMPTS);
        CompletableFuture.anyOf(
                        answered,
                        CompletableFuture.allOf(attempts.toArray(new CompletableFuture<?>[0])))
                .join();
        return (answered.isDone() ? answered : attempts.get(0)).join();
    }

    /** Returns what {@code reader} extracts from a response, or null after recording a failure. */
    <T> T read(Call call, Function<Response, T> reader) {
        boolean isOffline =
                call.query == Query.GET_CONSUMER_CONNECTION_LIST
                        && call.response.code == CONSUMER_NOT_ONLINE;
        boolean isAbsent =
                call.query == Query.GET_TOPIC_STATS_INFO && call.response.code == TOPIC_NOT_EXIST;
        if (!call.response.isSuccess() && !isOffline && !isAbsent) {
            failures.add(call, hasResponded(call.address), timing.timeout(call.query));
            return null;
        }
        try {
            return reader.apply(call.response);
        } catch (IllegalArgumentException malformed) {
            // The exception's message can quote the response.
            failures.add(call, "error", "the response is malformed");
            return null;
        }
    }

    private void send(Call call, int timeoutMillis) {
        long sentAt = tasks.elapsed();
        call.response = transport.call(call.address, call.request, timeoutMillis);
        call.isLate = (tasks.elapsed() - sentAt) * 4 >= timeoutMillis * 3L;
        if (call.isAnswered()) {
            responded.add(call.address);
        }
    }
}
