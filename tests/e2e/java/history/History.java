import java.io.PrintStream;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Records what happens to the messages of one topic, for tests/e2e/src/rocketmq/history.
 *
 * <p>The topic's name ends with its kind. A message's key is its number, which also decides the
 * outcome of a transaction. The Go, Python and Node.js clients have the same rules. Only the Java
 * and Go clients have the kind `failing`.
 */
final class History {
    static final int ORDER_KEYS = 4;
    static final int DELAY_MS = 5000;

    /** How long a failing consumer takes. */
    static final int FAILURE_MS = 200;

    /** Until this is set, the consumers of the kind `failing` fail every message. */
    static volatile boolean isRepaired;

    final String topic;
    final String group;
    private final PrintStream out;
    private volatile boolean isStopped;

    /** Numbers differ between runs that share a topic. */
    private long lastNumber = System.currentTimeMillis() * 1000;

    /** Sends the message with a number, and records its acknowledgement. */
    interface Sender {
        void send(long number) throws Exception;
    }

    History(PrintStream out, String topic) {
        this.out = out;
        this.topic = topic;
        group = "mixture-" + topic;
    }

    boolean is(String kind) {
        return topic.endsWith(kind);
    }

    /** Returns true if the transaction stays open until the broker checks it. */
    static boolean awaitsCheck(long number) {
        return number % 10 == 0 || number % 10 == 2;
    }

    static boolean commits(long number) {
        return number % 10 != 1 && number % 10 != 2;
    }

    /** The kind `failing` has large messages that no client can compress. */
    byte[] body() {
        byte[] body = new byte[is("failing") ? 128 << 10 : 200];
        ThreadLocalRandom.current().nextBytes(body);
        return body;
    }

    long nextNumber() {
        return ++lastNumber;
    }

    /** Starts a thread that sends until {@link #stopSending}. */
    void startSending(Sender sender, long pauseMs) {
        record("started", 0, "");
        Thread thread = new Thread(() -> sendAll(sender, pauseMs), group);
        thread.setDaemon(true);
        thread.start();
    }

    private void sendAll(Sender sender, long pauseMs) {
        while (!isStopped) {
            long number = nextNumber();
            if (is("transactional") && !commits(number)) {
                record("rolled-back", number, "");
            }
            try {
                sender.send(number);
            } catch (Exception error) {
                failed(number, error);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
        }
        record("stopped", 0, "");
    }

    void stopSending() {
        isStopped = true;
    }

    /** Records an acknowledgement, and when a consumer should get the message, or 0 for later. */
    void acknowledged(long number, long sentMs) {
        long dueMs = sentMs + (is("delayed") || is("timer") ? DELAY_MS : 0);
        boolean isLate =
                is("retried") || is("dead-lettered") || is("transactional") && awaitsCheck(number);
        record("acknowledged", number, isLate ? 0 : dueMs);
    }

    void failed(long number, Throwable error) {
        Throwable cause = error;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        record("failed", number, cause.toString().replaceAll("\\s+", " "));
    }

    /** Records a delivery, and returns false if the consumer must report a failure. */
    boolean consume(long number, boolean isFirstAttempt) {
        boolean fails =
                is("dead-lettered")
                        || is("retried") && isFirstAttempt
                        || is("failing") && !isRepaired;
        record(fails ? "rejected" : "consumed", number, "");
        return !fails;
    }

    void rejected(long number) {
        record("rejected", number, "");
    }

    void deadLettered(long number) {
        record("dead-lettered", number, "");
    }

    private void record(String event, long number, Object detail) {
        long now = System.currentTimeMillis();
        out.print(now + "\t" + event + "\t" + topic + "\t" + number + "\t" + detail + "\n");
    }
}
