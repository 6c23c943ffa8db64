package dev.rmq.agent.ha;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Controls where a stopping broker's client requests go. No method blocks. */
public interface Relay {
    /** The system property that enables forwarding. */
    String PROPERTY = "rmq.forward";

    /** Marks an offset that the sidecar copies from the master. It is never forwarded. */
    String OFFSET_COPY = "rmqOffsetCopy";

    /** The config key that is "true" on a broker whose preStop hook runs. */
    String STOPPING_KEY = "rmqStopping";

    /** Empty unless forwarding is enabled and works with this broker. */
    AtomicReference<Relay> INSTALLED = new AtomicReference<>();

    /** Sets {@link #STOPPING_KEY}. */
    void announceStop();

    /** Connects to the possible successors, so that no request waits for a TLS handshake. */
    void connect(List<String> addresses);

    /** Queues requests. Returns true once the broker has stored all earlier ones. */
    boolean hold();

    /** Sends queued and new requests to a master. */
    void forwardTo(String address);

    /** Returns true if no request is queued or awaits its response, and none arrived recently. */
    boolean isIdle();

    /** Lets the broker handle its requests again. */
    void release();
}
