package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One broker's configuration, statistics and replication status. */
final class Broker {
    /** The full configuration contains passwords, so only these keys are kept. */
    private static final String CONFIG_KEYS =
            "brokerId brokerRole brokerPermission enableControllerMode enableDLegerCommitLog"
                + " dLegerPeers controllerAddr namesrvAddr allAckInSyncStateSet inSyncReplicas"
                + " minInSyncReplicas totalReplicas fileReservedTime diskMaxUsedSpaceRatio"
                + " diskSpaceCleanForciblyRatio diskSpaceWarningLevelRatio cleanFileForciblyEnable"
                + " deleteFileBatchMax mappedFileSizeCommitLog flushDiskType"
                + " waitTimeMillsInSendQueue osPageCacheBusyTimeOutMills rmqReplicationGuard"
                + " rmqReplicationGuardComplete rmqMissingRepairs rmqReservedHours rmqRetention"
                + " rmqDeniedReplica";

    private static final String STATS_KEYS =
            "brokerVersionDesc bootTimestamp commitLogDiskRatio commitLogMinOffset"
                + " commitLogMaxOffset earliestMessageTimeStamp putTps pageCacheLockTimeMills"
                + " sendThreadPoolQueueSize sendThreadPoolQueueCapacity"
                + " sendThreadPoolQueueHeadWaitTimeMills dispatchBehindBytes consumeQueueDiskRatio"
                + " putMessageFailedTimes timerReadBehind timerCongestNum";

    final String address;
    final String cluster;
    final String group;

    /** Null unless a name server lists this broker as a master. */
    volatile Boolean hasConsumerStats;

    /** Null if the first statistics are unknown. */
    LogSample log;

    /** Null unless this broker is a master whose queues were compared with its replicas. */
    QueueComparison queueComparison;

    private final Servers servers;
    private Map<String, Object> config;
    private Map<String, Object> stats;
    private Map<String, Object> laterStats;
    private Map<String, Object> ha;
    private Long epoch;

    Broker(Servers servers, String address, String cluster, String group) {
        this.servers = servers;
        this.address = address;
        this.cluster = cluster;
        this.group = group;
    }

    /** Takes the first sample, and starts a task for the second. */
    void sample() {
        config = servers.ask(new Call(address, Query.GET_BROKER_CONFIG), Broker::readConfig);
        if (!servers.hasResponded(address)) {
            return;
        }
        stats = askStats();
        if (stats == null) {
            return;
        }
        log = LogSample.from(stats, servers.tasks.elapsed());
        long later = servers.tasks.elapsed() + servers.timing.sampleInterval;
        servers.tasks.start(() -> {
            servers.tasks.sleepUntil(later);
            laterStats = askStats();
        });
        if (isVersion5() && !setting("enableDLegerCommitLog").equals("true")) {
            ha = servers.ask(new Call(address, Query.GET_BROKER_HA_STATUS), Broker::readHa);
        }
        if (setting("enableControllerMode").equals("true")) {
            epoch = servers.ask(new Call(address, Query.GET_BROKER_EPOCH_CACHE), Broker::readEpoch);
        }
    }

    boolean isListedAsMaster() {
        return hasConsumerStats != null;
    }

    /** Returns true for 5.0 and later. Some 4.x brokers never respond to an unknown request. */
    boolean isVersion5() {
        return stats != null && !String.valueOf(stats.get("brokerVersionDesc")).matches("V[34]_.*");
    }

    /** Returns a config value, or an empty string if it is unknown. */
    String setting(String key) {
        return config == null ? "" : config.getOrDefault(key, "").toString();
    }

    private static Map<String, Object> readConfig(Response response) {
        JsonObject kept = new JsonObject();
        for (String key : CONFIG_KEYS.split(" ")) {
            kept.with(key, response.property(key));
        }
        if (kept.isEmpty()) {
            throw new IllegalArgumentException("not a broker configuration");
        }
        return kept;
    }

    private Map<String, Object> askStats() {
        return servers.ask(
                new Call(address, Query.GET_BROKER_RUNTIME_INFO),
                response -> {
                    Json table = response.json().get("table").required();
                    JsonObject kept = new JsonObject();
                    for (String key : STATS_KEYS.split(" ")) {
                        kept.with(key, table.get(key).text(null));
                    }
                    return kept;
                });
    }

    /** Returns the latest epoch, or null if the broker has not been in one yet. */
    private static Long readEpoch(Response response) {
        Long latest = null;
        for (Json entry : response.json().get("epochList").required().items()) {
            latest = entry.get("epoch").integer();
        }
        return latest;
    }

    private static Map<String, Object> readHa(Response response) {
        Json body = response.json();
        boolean isMaster = body.get("master").required().isTrue();
        JsonObject status = JsonObject.of("isMaster", isMaster);
        if (!isMaster) {
            Json client = body.get("haClientRuntimeInfo");
            return status.with("maxOffset", client.get("maxOffset"))
                    .with("masterAddress", client.get("masterAddr"));
        }
        List<Object> replicas = new ArrayList<>();
        for (Json replica : body.get("haConnectionInfo").items()) {
            replicas.add(
                    JsonObject.of("address", replica.get("addr"))
                            .with("offset", replica.get("slaveAckOffset"))
                            .with("inSync", replica.get("inSync")));
        }
        return status.with("maxOffset", body.get("masterCommitLogMaxOffset"))
                .with("replicas", replicas);
    }

    Map<String, Object> toJson() {
        return JsonObject.of("address", address)
                .with("cluster", cluster)
                .with("group", group)
                .with("responded", servers.hasResponded(address))
                .with("config", config)
                .with("stats", stats)
                .with("laterStats", laterStats)
                .with("ha", ha)
                .with("epoch", epoch)
                .with("hasConsumerStats", hasConsumerStats)
                .with("queueComparison", queueComparison == null ? null : queueComparison.toJson());
    }
}
