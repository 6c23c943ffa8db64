package dev.rmq.agent.remoting;

import dev.rmq.agent.remoting.Response.Outcome;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A thread-safe remoting client that keeps connections open.
 *
 * <p>One deadline on the monotonic clock covers DNS, connecting, TLS, writing and reading.
 */
public final class Client implements Transport {
    /** The init container writes the ACL user's name and password here, on two lines. */
    private static final Path ACCOUNT = Paths.get("/run/rocketmq/account");

    private static final int MAX_IDLE_PER_SERVER = 3;
    private static final long MAX_HANDSHAKE_MS = 20_000;

    private final ExecutorService executor = Executors.newCachedThreadPool(Client::daemon);
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, Client::daemon);
    private final Resolver resolver =
            new Resolver(InetAddress::getByName, executor, () -> System.nanoTime() / 1_000_000);
    private final Map<String, Queue<Connection>> idle = new ConcurrentHashMap<>();
    private final Set<String> slowHandshakes = ConcurrentHashMap.newKeySet();
    private final Tls tls;
    private final Signer signer;

    /** Creates a client. {@code signer} is null without ACL. */
    public Client(boolean useTls, Signer signer) throws GeneralSecurityException {
        this.tls = useTls ? Tls.fromEnvironment() : null;
        this.signer = signer;
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Returns a client with the Pod's ACL user, which uses TLS if the variable TLS is set. */
    public static Client forPod() throws IOException, GeneralSecurityException {
        List<String> account = account();
        return signedBy(account.isEmpty() ? null : new Signer(account.get(0), account.get(1)));
    }

    /** Like {@link #forPod}, with another user. */
    public static Client signedBy(Signer signer) throws GeneralSecurityException {
        return new Client(!System.getenv().getOrDefault("TLS", "").isEmpty(), signer);
    }

    /** Connects only to the address that a name has now, so that no stranger gets a password. */
    public Client withoutFallback() {
        resolver.fallsBack = false;
        return this;
    }

    /** Returns the administrator's name and password when the Pod started. Empty without ACL. */
    public static List<String> account() throws IOException {
        return Files.isReadable(ACCOUNT) ? Files.readAllLines(ACCOUNT) : Collections.emptyList();
    }

    /** Creates a thread that does not keep the JVM running. */
    public static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "rmq-agent");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public Response call(String address, Request request, int timeoutMillis) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        try {
            Connection pooled = request.code == RequestCode.TCP_PROBE ? null : pool(address).poll();
            if (pooled != null) {
                // The server may have closed an idle connection. All requests are idempotent.
                Response response = exchange(address, pooled, request, deadline);
                if (response.isAnswered() || remaining(deadline) <= 0) {
                    return response;
                }
            }
            return connectAndCall(address, request, deadline, timeoutMillis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Response.of(Outcome.NO_RESPONSE);
        }
    }

    private Response connectAndCall(
            String address, Request request, long deadline, int timeoutMillis)
            throws InterruptedException {
        InetSocketAddress target = resolve(address, deadline);
        if (target == null) {
            return Response.of(Outcome.UNRESOLVED);
        }
        Socket tcp = new Socket(Proxy.NO_PROXY);
        Connection connection = new Connection(tcp);
        Outcome outcome = connect(tcp, target, remaining(deadline), timeoutMillis);
        if (outcome != Outcome.ANSWERED || request.code == RequestCode.TCP_PROBE) {
            connection.close();
            return Response.of(outcome);
        }
        return start(address, connection, deadline)
                ? exchange(address, connection, request, deadline)
                : Response.of(Outcome.NO_RESPONSE);
    }

    /** Returns null if the address is malformed or does not resolve. */
    private InetSocketAddress resolve(String address, long deadline) throws InterruptedException {
        int colon = address.lastIndexOf(':');
        try {
            int port = Integer.parseInt(address.substring(colon + 1));
            InetAddress host = resolver.resolve(address.substring(0, colon), remaining(deadline));
            return host == null ? null : new InetSocketAddress(host, port);
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return null;
        }
    }

    private static Outcome connect(
            Socket tcp, InetSocketAddress target, long remaining, int timeout) {
        try {
            tcp.setTcpNoDelay(true);
            tcp.connect(target, (int) Math.max(1, remaining));
            return Outcome.ANSWERED;
        } catch (SocketTimeoutException e) {
            // If this process used up most of the time, the timeout says nothing about the host.
            return remaining * 2 >= timeout ? Outcome.UNREACHABLE : Outcome.NO_RESPONSE;
        } catch (NoRouteToHostException e) {
            return Outcome.UNREACHABLE;
        } catch (SocketException e) {
            // Java has no exception type for ENETUNREACH. Other errors, such as EMFILE, are local.
            if (String.valueOf(e.getMessage()).contains("unreachable")) {
                return Outcome.UNREACHABLE;
            }
            return e instanceof ConnectException ? Outcome.REFUSED : Outcome.NO_RESPONSE;
        } catch (IOException e) {
            return Outcome.NO_RESPONSE;
        }
    }

    /** Returns true if the connection is ready for requests before the deadline. */
    private boolean start(String address, Connection connection, long deadline)
            throws InterruptedException {
        Future<?> handshake =
                executor.submit(() -> {
                    connection.start(tls);
                    return null;
                });
        if (await(handshake, remaining(deadline))) {
            return true;
        }
        // A JVM that is short of CPU may never finish a handshake within one request's deadline.
        // One handshake per server continues in the background, for a later request.
        if (!slowHandshakes.add(address)) {
            connection.close();
            return false;
        }
        executor.submit(() -> {
            if (await(handshake, MAX_HANDSHAKE_MS)) {
                release(address, connection);
            } else {
                connection.close();
            }
            return slowHandshakes.remove(address);
        });
        return false;
    }

    private static boolean await(Future<?> task, long millis) throws InterruptedException {
        try {
            task.get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    private Response exchange(
            String address, Connection connection, Request request, long deadline) {
        boolean isSigned = signer != null && request.isSigned;
        Map<String, String> fields = isSigned ? signer.signedFields(request) : request.fields;
        if (remaining(deadline) <= 0) {
            release(address, connection);
            return Response.of(Outcome.NO_RESPONSE);
        }
        // SO_TIMEOUT would cover neither a blocked write nor a response that trickles in.
        Future<?> alarm =
                timer.schedule(
                        connection::abort, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        try {
            Response response = connection.exchange(request, fields);
            if (alarm.cancel(false)) {
                release(address, connection);
            }
            return response;
        } catch (IOException | IllegalArgumentException e) {
            alarm.cancel(false);
            // The other idle connections to this server are probably dead too.
            for (Connection dead = connection; dead != null; dead = pool(address).poll()) {
                dead.close();
            }
            if (e instanceof ProtocolException) {
                return Response.error(e.getMessage());
            }
            return Response.of(Outcome.NO_RESPONSE);
        }
    }

    private void release(String address, Connection connection) {
        if (!pool(address).offer(connection)) {
            connection.close();
        }
    }

    private Queue<Connection> pool(String address) {
        return idle.computeIfAbsent(address, key -> new ArrayBlockingQueue<>(MAX_IDLE_PER_SERVER));
    }

    private static long remaining(long deadline) {
        return TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    }
}
