package dev.rmq.agent.status;

/** Every request that the collector sends, named as in RocketMQ. All of them are read-only. */
enum Query {
    GET_BROKER_CONFIG(26),
    GET_BROKER_RUNTIME_INFO(28),
    SEARCH_OFFSET_BY_TIMESTAMP(29),
    GET_ALL_CONSUMER_OFFSET(43),
    GET_BROKER_CLUSTER_INFO(106),
    GET_ALL_SUBSCRIPTIONGROUP_CONFIG(201),
    GET_TOPIC_STATS_INFO(202),
    GET_CONSUMER_CONNECTION_LIST(203),
    GET_CONSUME_STATS(208),
    QUERY_CONSUME_TIME_SPAN(303),
    GET_CONSUMER_RUNNING_INFO(307),
    QUERY_CONSUME_QUEUE(321),
    GET_BROKER_HA_STATUS(907),
    CONTROLLER_GET_METADATA_INFO(1005),
    CONTROLLER_GET_SYNC_STATE_DATA(1006),
    GET_BROKER_EPOCH_CACHE(1007);

    final int code;

    Query(int code) {
        this.code = code;
    }
}
