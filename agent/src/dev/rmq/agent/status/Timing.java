package dev.rmq.agent.status;

/** The collector's deadlines and intervals, in milliseconds. Tests shorten them. */
final class Timing {
    /** The deadline of one request. */
    final int timeout;

    /** The deadline of a request that a broker forwards to a consumer. */
    final int clientTimeout;

    /** The interval between the two samples. */
    final int sampleInterval;

    /** The interval if a queue looks stalled. Java consumers commit their offsets every 5 s. */
    final int commitInterval;

    private final int second;

    Timing(int second, boolean usesTls) {
        this.second = second;
        // A JVM's first TLS handshake is slow in a Pod with a low CPU limit.
        timeout = (usesTls ? 5 : 3) * second;
        clientTimeout = 3 * second;
        sampleInterval = 2 * second;
        commitInterval = 6 * second;
    }

    /** Returns the elapsed time after which a request is skipped. Later phases keep some time. */
    int cutoff(Query query) {
        switch (query) {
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
