package dev.rmq.agent.remoting;

/** Sends requests to RocketMQ servers. */
public interface Transport {
    /** Sends a request to {@code host:port}. Returns within the timeout, and never throws. */
    Response call(String address, Request request, int timeoutMillis);
}
