package dev.rmq.agent.ha;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.util.Collections;

/** The requests that the state machines send. */
public final class Requests {
    /**
     * Namespaces in the name servers' key-value store. Released coordinators use the first two, and
     * run beside this one during an upgrade.
     */
    static final String SUSPICIONS = "silent ";

    static final String LIVENESS = "lives";
    static final String SWITCHOVER = "switchover ";

    private Requests() {}

    /** Returns true for the agent's namespaces, whose entries need not survive a restart. */
    public static boolean isAgentNamespace(String name) {
        return name.startsWith(SUSPICIONS) || name.equals(LIVENESS) || name.startsWith(SWITCHOVER);
    }

    static Request probe() {
        return new Request(RequestCode.TCP_PROBE);
    }

    static Request haStatus() {
        return new Request(RequestCode.GET_BROKER_HA_STATUS);
    }

    static Request config() {
        return new Request(RequestCode.GET_BROKER_CONFIG);
    }

    static Request syncState(Group group) {
        return new Request(
                RequestCode.CONTROLLER_GET_SYNC_STATE_DATA,
                Json.write(Collections.singleton(group.name)));
    }

    /** The controller elects this broker if it is in sync, even if the master is healthy. */
    static Request elect(Group group, long brokerId) {
        return new Request(RequestCode.CONTROLLER_ELECT_MASTER)
                .with("clusterName", group.cluster)
                .with("brokerName", group.name)
                .with("brokerId", brokerId)
                .with("designateElect", true);
    }

    /** The notification that controllers send after an election. Brokers ignore an old epoch. */
    static Request roleChanged(GroupState state) {
        String body = Json.write(Collections.singletonMap("syncStateSet", state.inSync.values()));
        return new Request(RequestCode.NOTIFY_BROKER_ROLE_CHANGED, body)
                .with("masterAddress", state.master)
                .with("masterBrokerId", state.masterId)
                .with("masterEpoch", state.masterEpoch)
                .with("syncStateSetEpoch", state.syncStateSetEpoch);
    }

    /** Sets where a replica connects next. An open connection is not affected. */
    static Request replicateFrom(String master, String haAddress) {
        return new Request(RequestCode.EXCHANGE_BROKER_HA_INFO)
                .with("masterAddress", master)
                .with("masterHaAddress", haAddress);
    }

    static Request unregisterMaster(Group group, Member master) {
        return new Request(RequestCode.UNREGISTER_BROKER)
                .with("clusterName", group.cluster)
                .with("brokerName", group.name)
                .with("brokerAddr", master.advertised)
                .with("brokerId", 0);
    }

    static Request put(String namespace, String key, Object value) {
        return entry(RequestCode.PUT_KV_CONFIG, namespace, key).with("value", value);
    }

    static Request get(String namespace, String key) {
        return entry(RequestCode.GET_KV_CONFIG, namespace, key);
    }

    static Request delete(String namespace, String key) {
        return entry(RequestCode.DELETE_KV_CONFIG, namespace, key);
    }

    static Request list(String namespace) {
        return new Request(RequestCode.GET_KVLIST_BY_NAMESPACE).with("namespace", namespace);
    }

    private static Request entry(int code, String namespace, String key) {
        return new Request(code).with("namespace", namespace).with("key", key);
    }
}
