package dev.rmq.agent.ha;

import java.util.List;

/** A relay without requests, which remembers where they would go. */
public final class RecordingRelay implements Relay {
    String destination = "local";
    boolean isBusy;
    boolean isStopping;

    @Override
    public void announceStop() {
        isStopping = true;
    }

    @Override
    public void connect(List<String> addresses) {}

    /** Like the real one, it is not ready at the first call. */
    @Override
    public boolean hold() {
        boolean wasHolding = destination.equals("queue");
        destination = "queue";
        return wasHolding;
    }

    @Override
    public void forwardTo(String address) {
        destination = address;
    }

    @Override
    public boolean isIdle() {
        return !isBusy;
    }

    @Override
    public void release() {
        destination = "local";
    }
}
