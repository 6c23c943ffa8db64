package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Request;

/** The output of a {@link StateMachine}. No method may block or call back into the machine. */
public interface Actions {
    /** Sends a request. Its result must be passed to {@link StateMachine#onResponse} once. */
    void send(int id, String address, Request request, int timeoutMillis);

    /** Logs one decision with its evidence. */
    void log(String line);

    /** Makes the broker's liveness probe fail with this reason. */
    void restartBroker(String reason);

    /** Reports the broker's health to its probes. A report expires unless it is repeated. */
    void reportHealth(boolean isAlive, boolean isReady);

    /** Lets the broker's preStop hook return. */
    void finishPreStop();
}
