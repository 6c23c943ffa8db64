package dev.rmq.agent.tools;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Decides when to compare one broker's ACL users: after its start, a change, or a minute. */
final class BrokerWatch {
    private static final int RESTART_CHECK_SECONDS = 3;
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
    private DeclaredUsers compared;
    private long nextCheck = Long.MIN_VALUE;
    private long nextComparison = Long.MIN_VALUE;

    BrokerWatch(Context context, String address, String brokerName) {
        this.context = context;
        this.address = address;
        this.brokerName = brokerName;
        problems = Collections.singletonList(AclSync.podName(address) + " is not checked yet");
    }

    /**
     * Does what is due. A closed port shows a restart. The broker's start time would too, but that
     * request scans the timer wheel, in the threads that the coordinator needs.
     */
    void step(DeclaredUsers declared) {
        boolean isCurrent = declared == compared;
        if (isCurrent && context.seconds() < nextCheck) {
            return;
        }
        Response probe = context.attempt(address, new Request(RequestCode.TCP_PROBE));
        if (!probe.isAnswered()) {
            compared = null;
            problems = Collections.singletonList(address + " " + probe.problem());
            return;
        }
        if (!isCurrent || context.seconds() >= nextComparison) {
            try {
                compare(declared);
            } catch (Failure failure) {
                problems = Collections.singletonList(failure.getMessage());
            }
            compared = declared;
            nextComparison =
                    context.seconds() + (problems.isEmpty() ? COMPARISON_SECONDS : RETRY_SECONDS);
        }
        nextCheck = context.seconds() + RESTART_CHECK_SECONDS;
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
    }
}
