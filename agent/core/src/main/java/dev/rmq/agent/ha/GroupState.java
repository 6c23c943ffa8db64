package dev.rmq.agent.ha;

import dev.rmq.agent.json.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The leading controller's view of a group. Brokers are named by their advertised addresses. */
final class GroupState {
    final long requestedAt;

    /** Empty if the group has no master. */
    final String master;

    final long masterId;
    final long masterEpoch;
    final long syncStateSetEpoch;

    /** The SyncStateSet, with each broker's id. */
    final Map<String, Long> inSync;

    final Map<String, Long> outOfSync;

    private GroupState(long requestedAt, Json group) {
        this.requestedAt = requestedAt;
        masterId = group.get("masterBrokerId").number(-1);
        master = masterId < 0 ? "" : group.get("masterAddress").text("");
        masterEpoch = group.get("masterEpoch").number(-1);
        syncStateSetEpoch = group.get("syncStateSetEpoch").number(-1);
        inSync = brokers(group.get("inSyncReplicas"));
        outOfSync = brokers(group.get("notInSyncReplicas"));
        // A broker that registered twice, for example with a new disk, keeps its old id in the
        // list.
        outOfSync.keySet().removeAll(inSync.keySet());
    }

    /** Returns null unless the call returned the group. Only the leading controller does that. */
    static GroupState of(Call call, String name) {
        Json group = call.response.json().get("replicasInfoTable").get(name);
        return group.get("inSyncReplicas").isPresent() ? new GroupState(call.sentAt, group) : null;
    }

    private static Map<String, Long> brokers(Json list) {
        Map<String, Long> brokers = new TreeMap<>();
        for (Json broker : list.items()) {
            brokers.put(broker.get("brokerAddress").text(""), broker.get("brokerId").number(-1));
        }
        return brokers;
    }

    /** Returns the members of the SyncStateSet other than the master, highest id first. */
    List<Member> inSyncReplicas(Group group) {
        List<Member> replicas = new ArrayList<>();
        for (Member member : group.members) {
            if (inSync.containsKey(member.advertised) && !member.advertised.equals(master)) {
                replicas.add(member);
            }
        }
        replicas.sort((a, b) -> Long.compare(inSync.get(b.advertised), inSync.get(a.advertised)));
        return replicas;
    }

    String describe(Group group) {
        return (master.isEmpty() ? "no master" : "master " + group.podOf(master))
                + ", epoch "
                + masterEpoch
                + "; in sync: "
                + (inSync.isEmpty() ? "none" : group.podsOf(inSync.keySet()))
                + (outOfSync.isEmpty() ? "" : "; out of sync: " + group.podsOf(outOfSync.keySet()));
    }
}
