package dev.rmq.install;

import dev.rmq.agent.Background;
import dev.rmq.agent.EventLoop;
import dev.rmq.agent.JsonLines;
import dev.rmq.agent.Launcher;
import dev.rmq.agent.LockoutGuard;
import dev.rmq.agent.Pod;
import dev.rmq.agent.ha.BrokerGuard;
import dev.rmq.agent.ha.Relay;
import dev.rmq.agent.remoting.Client;
import dev.rmq.proxy.ProxyHealth;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The entry point inside a server's JVM: {@code
 * -javaagent:rmq-agent.jar=broker[,election][,forward]}, {@code =proxy} or {@code =controller}.
 *
 * <p>It checks that the repairs fit this RocketMQ, and starts daemon threads that use the server's
 * port like any client. With {@code =classes}, it starts no thread.
 */
public final class JavaAgent {
    private static final String SERVICE_FILE =
            "META-INF/service/org.apache.rocketmq.broker.transaction"
                    + ".AbstractTransactionalMessageCheckListener";

    private static final int RETRY_MS = 2000;
    private static final long POLL_NANOS = 10_000_000;

    private JavaAgent() {}

    /** Called by the JVM before the server's main method. */
    public static void premain(String options)
            throws GeneralSecurityException, InterruptedException, IOException {
        JsonLines.install();
        List<String> words = Arrays.asList(String.valueOf(options).split(","));
        Pod pod = Pod.AGENT;
        System.setProperty(Relay.PROPERTY, String.valueOf(words.contains("forward")));
        prepareRepairs(pod, words);
        if (words.contains("controller")) {
            Client.daemon(() -> Installer.install(Stage.RAFT_LOG, awaitFlusher())).start();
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
                LockoutGuard.check(new Properties());
                proxy.startReports();
            } else if (words.contains("broker")) {
                boolean hasElections = words.contains("election");
                Background.repeat("rmq-guard", RETRY_MS, () -> runGuard(pod, client, hasElections));
            }
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            pod.log("cannot start, so this Pod will not become ready: " + e);
        }
    }

    private static void prepareRepairs(Pod pod, List<String> words)
            throws IOException, GeneralSecurityException {
        String command = System.getProperty("sun.java.command", "");
        boolean isBroker = words.contains("broker") || command.contains("BrokerStartup");
        Set<Stage> stages = EnumSet.noneOf(Stage.class);
        if (isBroker) {
            stages.addAll(EnumSet.of(Stage.BROKER_CONFIG, Stage.BROKER));
        } else if (words.contains("proxy")) {
            stages.add(Stage.PROXY);
        } else if (command.contains("NamesrvStartup")) {
            stages.add(Stage.NAME_SERVER);
        }
        if (words.contains("controller")) {
            stages.addAll(EnumSet.of(Stage.CONTROLLER, Stage.RAFT_LOG));
        }

        Properties config = isBroker ? brokerConfig(command, pod) : new Properties();
        Installer installer = Installer.forPod(new Setup(config));
        Installer.current = installer;
        installer.check(stages);
        if (isBroker) {
            checkBrokerHook(installer);
        } else if (LockoutGuard.closesPorts() && !command.startsWith(Launcher.class.getName())) {
            for (Stage stage : EnumSet.of(Stage.NAME_SERVER, Stage.CONTROLLER)) {
                if (stages.contains(stage)) {
                    installer.refuse(stage, "the agent is not the server's main class");
                }
            }
        }
        boolean isServer = command.contains("BrokerStartup");
        LockoutGuard.check(isServer ? config : new Properties());
        // A tool that inherits the broker's JVM options must not touch the open store.
        if (isServer) {
            installer.run(Stage.BROKER_CONFIG, config);
        }
    }

    /** A patch can give the broker another file than the one that `rmq` renders. */
    private static Properties brokerConfig(String command, Pod pod) throws IOException {
        Matcher option = Pattern.compile(" (?:-c|--configFile) (\\S+)").matcher(command);
        return option.find() ? Pod.read(Paths.get(option.group(1))) : pod.config();
    }

    /** RocketMQ reads only the first service file, and starts without a class that fails. */
    private static void checkBrokerHook(Installer installer) {
        URL first = ClassLoader.getSystemResource(SERVICE_FILE);
        if (!String.valueOf(first).contains("/rmq-agent.jar!")) {
            installer.refuse(Stage.BROKER, first + " hides the agent's service file");
        }
        installer.checkHook(Stage.BROKER, "dev.rmq.broker.GuardLoader");
    }

    /** This thread starts after the log's recovery, and before the controller opens its port. */
    private static Thread awaitFlusher() {
        while (true) {
            Thread[] threads = new Thread[2 * Thread.activeCount()];
            for (int i = Thread.enumerate(threads) - 1; i >= 0; i--) {
                if (threads[i].getName().equals(Threads.RAFT_FLUSHER)) {
                    return threads[i];
                }
            }
            LockSupport.parkNanos(POLL_NANOS);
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
