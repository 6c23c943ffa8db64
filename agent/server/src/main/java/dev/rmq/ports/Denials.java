package dev.rmq.ports;

import dev.rmq.agent.Pod;
import dev.rmq.agent.Translation;

import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Logs what a closed port denies, in at most one line per second. */
final class Denials {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Takes the source of each logged denial. */
    volatile Consumer<String> listener = source -> {};

    private long lastLine = System.nanoTime() - INTERVAL_NANOS;

    synchronized void log(String what, InetAddress source) {
        if (System.nanoTime() - lastLine >= INTERVAL_NANOS) {
            lastLine = System.nanoTime();
            listener.accept(source.getHostAddress());
            String cause =
                    Pod.hasAddress(source)
                            ? "a service mesh or port forwarding relays it from inside this Pod"
                            : "this is no member's address. If the network translates Pod"
                                    + " addresses, "
                                    + Translation.ADVICE;
            Pod.AGENT.log("denied " + what + " from " + source.getHostAddress() + ": " + cause);
        }
    }
}
