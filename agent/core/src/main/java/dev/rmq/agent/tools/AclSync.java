package dev.rmq.agent.tools;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.rmq.agent.remoting.Client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The command {@code acl-sync}, which keeps the brokers' ACL users equal to the declared ones.
 *
 * <p>The variable {@code BROKERS} lists each broker as {@code HOST:PORT=BROKER_NAME}. The name
 * servers are not asked, because they can also list the brokers of other clusters.
 */
final class AclSync {
    private static final int READ_SECONDS = 2;

    /** A broker that does not respond holds one thread. */
    private static final int MAX_THREADS = 32;

    private final Context context;
    private final Path usersFile;
    private final Path secrets;
    private final List<BrokerWatch> brokers = new ArrayList<>();

    /** Null while the file of users is unusable. */
    private volatile DeclaredUsers declared;

    private Set<String> logged = Collections.emptySet();

    AclSync(Context context, Path usersFile, Path secrets) {
        this.context = context;
        this.usersFile = usersFile;
        this.secrets = secrets;
        for (String broker : context.addresses("BROKERS")) {
            String[] parts = broker.split("=", 2);
            brokers.add(new BrokerWatch(context, parts[0], parts[parts.length - 1]));
        }
    }

    static String podName(String address) {
        return address.split("[.:]", 2)[0];
    }

    /** Runs until the Pod stops. The readiness probe reads {@code statusFile}. */
    int run(Path statusFile) {
        serveMetrics();
        ScheduledThreadPoolExecutor threads =
                new ScheduledThreadPoolExecutor(Math.min(brokers.size(), MAX_THREADS));
        for (BrokerWatch broker : brokers) {
            threads.scheduleWithFixedDelay(() -> step(broker), 0, 1, TimeUnit.SECONDS);
        }
        while (true) {
            writeStatus(statusFile, refresh());
            context.sleep(READ_SECONDS);
        }
    }

    /** The page is empty. It makes this Pod a Prometheus target, whose labels show readiness. */
    private void serveMetrics() {
        String port = context.variable("METRICS_PORT");
        if (port.isEmpty()) {
            return;
        }
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(Integer.parseInt(port)), 0);
            server.createContext("/metrics", AclSync::sendEmptyPage);
            server.start();
        } catch (IOException | IllegalArgumentException | LinkageError e) {
            context.err.println("Cannot serve metrics on port " + port + ": " + e);
        }
    }

    private static void sendEmptyPage(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    /** After an exception, the executor would silently stop this broker's checks. */
    private void step(BrokerWatch broker) {
        try {
            DeclaredUsers current = declared;
            if (current != null) {
                broker.step(current);
            }
        } catch (RuntimeException | Error e) {
            context.err.println("The ACL sync restarts after " + e.getClass().getName());
            Runtime.getRuntime().halt(Tools.FAILURE);
        }
    }

    /** Reads the users again, logs what is new, and returns the reasons for being unready. */
    private List<String> refresh() {
        List<String> problems = new ArrayList<>();
        try {
            DeclaredUsers current = new DeclaredUsers(usersFile, secrets);
            if (!current.isSameAs(declared)) {
                declared = current;
            }
            problems.addAll(current.problems);
        } catch (Failure failure) {
            declared = null;
            problems.add(failure.getMessage());
        }
        checkAdministrator(problems);
        Set<String> lines = new TreeSet<>();
        for (BrokerWatch broker : brokers) {
            problems.addAll(broker.problems);
            lines.addAll(broker.notes);
        }
        lines.addAll(problems);
        if (problems.isEmpty()) {
            lines.add("Every broker has the users in the values.");
        }
        lines.stream().filter(line -> !logged.contains(line)).forEach(context.out::println);
        logged = lines;
        return problems;
    }

    /** Every Pod keeps the administrator with which it started, and a new one would be rejected. */
    private void checkAdministrator(List<String> problems) {
        String change = "has changed";
        try {
            List<String> current = new ArrayList<>();
            for (String key : new String[] {"username", "password"}) {
                current.add(DeclaredUsers.readSecret(secrets.resolve("ADMIN").resolve(key)));
            }
            if (current.equals(Client.account())) {
                return;
            }
        } catch (IOException e) {
            change = "is missing";
        }
        problems.add(
                "The administrator's Secret "
                        + change
                        + ", so a new Pod will not work. Restore it: see docs/guides/renew.md.");
    }

    /** The first line is the time. Each further line is a problem. */
    private static void writeStatus(Path file, List<String> problems) {
        List<String> lines = new ArrayList<>(problems);
        lines.add(0, Long.toString(System.currentTimeMillis() / 1000));
        try {
            Path partial = Files.write(file.resolveSibling(file.getFileName() + ".new"), lines);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new Failure("Cannot write " + file + ": " + e);
        }
    }
}
