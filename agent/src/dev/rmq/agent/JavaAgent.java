package dev.rmq.agent;

import dev.rmq.agent.ha.BrokerGuard;
import dev.rmq.agent.ha.Relay;
import dev.rmq.agent.remoting.Client;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * The entry point inside a server's JVM: {@code
 * -javaagent:rmq-agent.jar=broker[,election][,forward]}, {@code =proxy} or {@code =controller}.
 *
 * <p>It starts daemon threads that use the server's port like any client. They link to no RocketMQ
 * class, and an error in them does not stop the server. The option also puts {@code
 * dev.rmq.store.GuardLoader} on the class path. With {@code =classes}, it does only that.
 */
public final class JavaAgent {
    private static final int RETRY_MS = 2000;
    private static final long POLL_NANOS = 10_000_000;

    private JavaAgent() {}

    /** Called by the JVM before the server's main method. */
    public static void premain(String options)
            throws GeneralSecurityException, InterruptedException, IOException {
        JsonLines.install();
        List<String> words = Arrays.asList(String.valueOf(options).split(","));
        Pod pod = new Pod("rmq-agent: ");
        LockoutGuard.check(pod);
        if (words.contains("controller")) {
            Client.daemon(() -> flushRaftLog(pod)).start();
            return;
        }
        if (words.contains("classes")) {
            return;
        }
        try {
            pod.clearState();
            Client client = Client.forPod();
            if (words.contains("proxy")) {
                ProxyHealth proxy = new ProxyHealth(client, pod, System.getenv());
                proxy.awaitMaster();
                // The first brokers may have been down before.
                LockoutGuard.check(pod);
                Client.daemon(proxy::report).start();
            } else if (words.contains("broker")) {
                System.setProperty(Relay.PROPERTY, String.valueOf(words.contains("forward")));
                Client.daemon(() -> guardBroker(pod, client, words.contains("election"))).start();
            }
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            pod.log("cannot start, so this Pod will not become ready: " + e);
        }
    }

    private static void flushRaftLog(Pod pod) {
        try {
            // It starts after the log's recovery, and before the controller opens its port.
            Thread flusher = awaitThread("DLedgerFlushDataService");
            Launcher.loadWithServerClasses("dev.rmq.store.FlushedRaftLog")
                    .getMethod("install", Thread.class)
                    .invoke(null, flusher);
            pod.log("the controller flushes its log before it acknowledges");
        } catch (IOException | ReflectiveOperationException | LinkageError e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            pod.log("a power loss can lose the controller's latest decisions: " + cause);
        }
    }

    private static Thread awaitThread(String name) {
        while (true) {
            Thread[] threads = new Thread[2 * Thread.activeCount()];
            for (int i = Thread.enumerate(threads) - 1; i >= 0; i--) {
                if (threads[i].getName().equals(name)) {
                    return threads[i];
                }
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static void guardBroker(Pod pod, Client client, boolean hasElections) {
        try {
            while (true) {
                try {
                    runGuard(pod, client, hasElections);
                } catch (IOException | RuntimeException e) {
                    pod.log("restarting the agent after an error: " + e);
                    Thread.sleep(RETRY_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void runGuard(Pod pod, Client client, boolean hasElections)
            throws IOException, InterruptedException {
        EventLoop loop = new EventLoop(client, pod);
        BrokerGuard guard =
                new BrokerGuard(pod.group(), hasElections, new Random().nextLong(), loop);
        if (LockoutGuard.isBlocked()) {
            guard.onBlocked();
        }
        loop.run(
                guard,
                () -> {
                    if (pod.isPreStopWaiting()) {
                        guard.onPreStop(EventLoop.now(), Relay.INSTALLED.get());
                    }
                });
    }
}
