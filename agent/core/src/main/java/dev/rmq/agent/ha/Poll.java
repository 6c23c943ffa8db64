package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Request;

import java.util.function.Supplier;

/** A repeated request with at most one call in flight. Polls never wait for each other. */
final class Poll {
    private final StateMachine machine;
    private Call call;
    private long sentAt = StateMachine.NEVER;

    Poll(StateMachine machine) {
        this.machine = machine;
    }

    /** Returns a completed call exactly once, and otherwise null. */
    Call take() {
        if (call == null || !call.isDone()) {
            return null;
        }
        Call done = call;
        call = null;
        return done;
    }

    /** Sends the request if none is in flight and the interval has passed. */
    void send(String address, int intervalMillis, Supplier<Request> request) {
        send(address, intervalMillis, StateMachine.REQUEST_TIMEOUT_MS, request);
    }

    void send(String address, int intervalMillis, int timeoutMillis, Supplier<Request> request) {
        if (call == null && machine.since(sentAt) >= intervalMillis) {
            call = machine.send(address, request.get(), timeoutMillis);
            sentAt = machine.now;
        }
    }

    /** Makes the next request due immediately. */
    void hurry() {
        sentAt = StateMachine.NEVER;
    }
}
