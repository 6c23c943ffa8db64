package dev.rmq.agent.simulation;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import java.util.function.Consumer;

/** Sits between one state machine and the network, so that a test can plant a defect there. */
interface Defect {
    Defect NONE = Agent::transmit;

    /** Must call {@code done} once, and not before it returns. */
    void send(Agent agent, Jvm server, Request request, int timeoutMillis, Consumer<Response> done);
}
