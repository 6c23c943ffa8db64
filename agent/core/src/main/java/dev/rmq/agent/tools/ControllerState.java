package dev.rmq.agent.tools;

import dev.rmq.agent.ha.Group;
import dev.rmq.agent.ha.Member;
import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What the leading controller knows about a broker group and its rebuilds.
 *
 * <p>A store cannot tell whether its group was rebuilt in its absence, so the controllers keep a
 * record of each rebuild. They store nothing but brokers. A record is therefore the address of a
 * broker in the group {@code NAME%rebuilds}, which never runs.
 */
final class ControllerState {
    private final Context context;
    private final Group group;
    private final Json state;
    private long recordCount;

    final String leader;

    /** The record of the group's creation or of its latest rebuild, or an empty string. */
    String record = "";

    private ControllerState(Context context, Group group, String leader, Json table) {
        this.context = context;
        this.group = group;
        this.leader = leader;
        state = table.get(group.name);
        for (Json entry : brokers(table.get(recordsOf(group)))) {
            if (entry.get("brokerId").number(0) > recordCount) {
                recordCount = entry.get("brokerId").number(0);
                record = entry.get("brokerAddress").text("");
            }
        }
    }

    /** Returns null unless a controller responds as the leader. */
    static ControllerState read(Context context, Group group) {
        String names = Json.write(Arrays.asList(group.name, recordsOf(group)));
        Request request = new Request(RequestCode.CONTROLLER_GET_SYNC_STATE_DATA, names);
        for (String controller : group.controllers) {
            Json table = context.attempt(controller, request).json().get("replicasInfoTable");
            if (table.isPresent()) {
                return new ControllerState(context, group, controller, table);
            }
        }
        return null;
    }

    private static String recordsOf(Group group) {
        return group.name + "%rebuilds";
    }

    private static List<Json> brokers(Json group) {
        List<Json> brokers = new ArrayList<>(group.get("inSyncReplicas").items());
        brokers.addAll(group.get("notInSyncReplicas").items());
        return brokers;
    }

    boolean knowsGroup() {
        return state.isPresent();
    }

    /** Returns 0 before the first election. */
    long epoch() {
        return state.get("masterEpoch").number(0);
    }

    /** Returns the master's advertised address, or an empty string. */
    String master() {
        return state.get("masterAddress").text("");
    }

    /** Returns true if this Pod's broker is registered with this ID. */
    boolean listsSelfAs(String brokerId) {
        for (Json broker : brokers(state)) {
            if (String.valueOf(broker.get("brokerId").number(-1)).equals(brokerId)
                    && broker.get("brokerAddress").text("").equals(group.self.advertised)) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if a store has registered with this member's address. */
    boolean lists(Member member) {
        return brokers(state).stream()
                .anyMatch(broker -> broker.get("brokerAddress").text("").equals(member.advertised));
    }

    /** Adds a record, which needs a quorum. It must not contain a semicolon. */
    Response append(String next) {
        Request request =
                new Request(RequestCode.CONTROLLER_APPLY_BROKER_ID)
                        .with("clusterName", group.cluster)
                        .with("brokerName", recordsOf(group))
                        .with("appliedBrokerId", recordCount + 1)
                        .with("registerCheckCode", next);
        return context.attempt(leader, request);
    }
}
