package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Decides when to compare one broker's ACL users: after its start, a change, or a minute. */
final class BrokerWatch {
    private static final int RESTART_CHECK_SECONDS = 5;
    private static final int RETRY_SECONDS = 10;

    /** A change that was made by hand lasts at most this long. */
    private static final int COMPARISON_SECONDS = 60;

    /** Each comparison holds all users of a broker in memory. */
    private static final Semaphore COMPARISONS = new Semaphore(4);

    volatile List<String> notes = Collections.emptyList();
    volatile List<String> problems;

    private final Context context;
    private final String address;
    private final String brokerName;
    private DeclaredUsers synced;
    private String bootTime = "";
    private long nextCheck = Long.MIN_VALUE;
    private long nextComparison = Long.MIN_VALUE;

    BrokerWatch(Context context, String address, String brokerName) {
        this.context = context;
        this.address = address;
        this.brokerName = brokerName;
        problems = Collections.singletonList(AclSync.podName(address) + " is not checked yet");
    }

    /** Does what is due. A broker that is down is tried at every call. */
    void step(DeclaredUsers declared) {
        boolean isCurrent = declared == synced;
        if (isCurrent && context.seconds() < nextCheck) {
            return;
        }
        try {
            Json stats =
                    context.call(address, new Request(RequestCode.GET_BROKER_RUNTIME_INFO)).json();
            String started =
                    Context.required(address, stats.get("table").get("bootTimestamp")).text("");
            if (!isCurrent || !started.equals(bootTime) || context.seconds() >= nextComparison) {
                compare(declared);
            }
            synced = declared;
            bootTime = started;
            nextCheck = context.seconds() + RESTART_CHECK_SECONDS;
        } catch (Failure failure) {
            synced = null;
            problems = Collections.singletonList(failure.getMessage());
        }
    }

    private void compare(DeclaredUsers declared) {
        // A stale DNS record can lead to a broker of a joined cluster, with the same administrator.
        if (!context.setting(address, "brokerName").equals(brokerName)) {
            throw new Failure(address + " is not a broker of " + brokerName);
        }
        BrokerUsers users = new BrokerUsers(context, address);
        COMPARISONS.acquireUninterruptibly();
        try {
            users.sync(declared);
        } finally {
            COMPARISONS.release();
        }
        notes = users.notes;
        problems = users.problems;
        nextComparison =
                context.seconds() + (problems.isEmpty() ? COMPARISON_SECONDS : RETRY_SECONDS);
    }
}
