package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * A deterministic state machine: observations and time go in, {@link Actions} come out.
 *
 * <p>It performs no I/O and reads no clock. All times are milliseconds on one monotonic clock.
 */
public abstract class StateMachine {
    /** The interval at which {@link #onTick} must be called. */
    public static final int TICK_MS = 100;

    /** A time before all others that is still safe to subtract. */
    static final long NEVER = Long.MIN_VALUE / 4;

    static final int REQUEST_TIMEOUT_MS = 1000;

    /** The kernel completes a TCP handshake, so this need not allow for a busy server. */
    static final int PROBE_TIMEOUT_MS = 500;

    /** A longer gap between two steps means that this process was paused or short of CPU. */
    private static final int LATE_MS = 750;

    final Actions actions;
    final ControllerWatch controllers = new ControllerWatch(this);
    Group group;
    long now = NEVER;

    /** When the loop last ran late. Timeouts from before then are not evidence. */
    long lateAt;

    private final Map<Integer, Call> inFlight = new HashMap<>();
    private int lastId;
    private long lastToken;

    StateMachine(Group group, long seed, Actions actions) {
        this.group = group;
        this.actions = actions;
        lastToken = seed >>> 2;
    }

    /** Advances the time. */
    public final void onTick(long time) {
        if (time - now > LATE_MS) {
            lateAt = time;
        }
        now = time;
        step();
    }

    /** Delivers the result of {@link Actions#send}. */
    public final void onResponse(long time, int id, Response response) {
        Call call = inFlight.remove(id);
        call.response = response;
        call.receivedAt = time;
        onTick(time);
    }

    /** Replaces the configuration, for example after the group was scaled. */
    public final void onGroupChanged(Group changed) {
        group = changed;
    }

    abstract void step();

    final Call send(String address, Request request) {
        return send(address, request, REQUEST_TIMEOUT_MS);
    }

    final Call send(String address, Request request, int timeoutMillis) {
        Call call = new Call(now);
        inFlight.put(++lastId, call);
        actions.send(lastId, address, request, timeoutMillis);
        return call;
    }

    final long since(long time) {
        return now - time;
    }

    /** Returns a positive number that no other process uses. */
    final long newToken() {
        return ++lastToken;
    }

    final void log(String format, Object... arguments) {
        actions.log(String.format(Locale.ROOT, format, arguments));
    }
}
