package dev.rmq.agent.status;

/** The collector's deadlines and intervals, in milliseconds. Tests shorten them. */
final class Timing {
    /** The deadline of most requests. */
    final int timeout;

    /** The interval between the two samples. */
    final int sampleInterval;

    /** The interval if a queue looks stalled. Java consumers commit their offsets every 5 s. */
    final int commitInterval;

    /** A replica learns from a heartbeat that a message is confirmed, by default within 5 s. */
    final int confirmInterval;

    private final int second;

    Timing(int second, boolean usesTls) {
        this.second = second;
        // A JVM's first TLS handshake is slow in a Pod with a low CPU limit.
        timeout = (usesTls ? 5 : 3) * second;
        sampleInterval = 2 * second;
        commitInterval = 6 * second;
        confirmInterval = 6 * second;
    }

    /** Returns the deadline of one request. */
    int timeout(Query query) {
        switch (query) {
            case GET_CONSUMER_RUNNING_INFO:
                // The broker forwards this request to a consumer.
                return 3 * second;
            case GET_BROKER_RUNTIME_INFO:
                // A 5.x broker scans its whole timer wheel, which takes seconds on a busy node.
                return 9 * second;
            default:
                return timeout;
        }
    }

    /** Returns the elapsed time after which a request is skipped. Later phases keep some time. */
    int cutoff(Call call) {
        if (call.comparesQueues) {
            return 45 * second;
        }
        switch (call.query) {
            case GET_CONSUME_STATS:
            case GET_TOPIC_STATS_INFO:
            case GET_CONSUMER_CONNECTION_LIST:
                return 17 * second;
            case QUERY_CONSUME_TIME_SPAN:
            case QUERY_CONSUME_QUEUE:
                return 20 * second;
            case GET_CONSUMER_RUNNING_INFO:
                return 22 * second;
            default:
                return 24 * second;
        }
    }
}
