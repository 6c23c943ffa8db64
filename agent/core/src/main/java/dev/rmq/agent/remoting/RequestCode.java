package dev.rmq.agent.remoting;

/** Request codes, with the names of RocketMQ's {@code RequestCode}. */
public final class RequestCode {
    public static final int QUERY_CONSUMER_OFFSET = 14;
    public static final int UPDATE_CONSUMER_OFFSET = 15;
    public static final int UPDATE_AND_CREATE_TOPIC = 17;
    public static final int GET_ALL_TOPIC_CONFIG = 21;
    public static final int UPDATE_BROKER_CONFIG = 25;
    public static final int GET_BROKER_CONFIG = 26;
    public static final int GET_BROKER_RUNTIME_INFO = 28;
    public static final int GET_MAX_OFFSET = 30;
    public static final int GET_MIN_OFFSET = 31;
    public static final int VIEW_MESSAGE_BY_ID = 33;
    public static final int HEART_BEAT = 34;
    public static final int GET_ALL_CONSUMER_OFFSET = 43;
    public static final int PUT_KV_CONFIG = 100;
    public static final int GET_KV_CONFIG = 101;
    public static final int DELETE_KV_CONFIG = 102;
    public static final int UNREGISTER_BROKER = 104;
    public static final int GET_ROUTEINFO_BY_TOPIC = 105;
    public static final int GET_BROKER_CLUSTER_INFO = 106;
    public static final int UPDATE_AND_CREATE_SUBSCRIPTIONGROUP = 200;
    public static final int GET_ALL_SUBSCRIPTIONGROUP_CONFIG = 201;
    public static final int GET_PRODUCER_CONNECTION_LIST = 204;
    public static final int WIPE_WRITE_PERM_OF_BROKER = 205;
    public static final int GET_ALL_TOPIC_LIST_FROM_NAMESERVER = 206;
    public static final int DELETE_SUBSCRIPTIONGROUP = 207;
    public static final int GET_CONSUME_STATS = 208;
    public static final int DELETE_TOPIC_IN_BROKER = 215;
    public static final int DELETE_TOPIC_IN_NAMESRV = 216;
    public static final int GET_KVLIST_BY_NAMESPACE = 219;
    public static final int QUERY_CONSUME_QUEUE = 321;
    public static final int EXCHANGE_BROKER_HA_INFO = 906;
    public static final int GET_BROKER_HA_STATUS = 907;
    public static final int CONTROLLER_ELECT_MASTER = 1002;
    public static final int CONTROLLER_GET_METADATA_INFO = 1005;
    public static final int CONTROLLER_GET_SYNC_STATE_DATA = 1006;
    public static final int NOTIFY_BROKER_ROLE_CHANGED = 1008;
    public static final int CONTROLLER_APPLY_BROKER_ID = 1013;
    public static final int AUTH_CREATE_USER = 3001;
    public static final int AUTH_UPDATE_USER = 3002;
    public static final int AUTH_DELETE_USER = 3003;
    public static final int AUTH_LIST_USER = 3005;
    public static final int AUTH_UPDATE_ACL = 3007;
    public static final int AUTH_DELETE_ACL = 3008;
    public static final int AUTH_LIST_ACL = 3010;

    /** Not a RocketMQ request: the agent's cleaner responds to it. */
    public static final int RETENTION = 29_001;

    /** Not a RocketMQ request: opens a new TCP connection and closes it. */
    public static final int TCP_PROBE = -1;

    private RequestCode() {}

    /**
     * Returns false for the reads of a name server. They need no signature, and get none: it covers
     * neither the request code nor a time, so it can be replayed.
     */
    static boolean needsSignature(int code) {
        switch (code) {
            case GET_KV_CONFIG:
            case GET_ROUTEINFO_BY_TOPIC:
            case GET_BROKER_CLUSTER_INFO:
            case GET_ALL_TOPIC_LIST_FROM_NAMESERVER:
            case GET_KVLIST_BY_NAMESPACE:
                return false;
            default:
                return true;
        }
    }
}
