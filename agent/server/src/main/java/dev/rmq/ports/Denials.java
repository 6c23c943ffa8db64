package dev.rmq.ports;

import dev.rmq.agent.Pod;

import java.net.InetAddress;
import java.util.concurrent.TimeUnit;

/** Logs what a closed port denies, in at most one line per second. */
final class Denials {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long lastLine = System.nanoTime() - INTERVAL_NANOS;

    synchronized void log(String what, InetAddress source) {
        if (System.nanoTime() - lastLine >= INTERVAL_NANOS) {
            lastLine = System.nanoTime();
            Pod.AGENT.log("denied " + what + " from " + source.getHostAddress());
        }
    }
}
