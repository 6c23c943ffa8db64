package dev.rmq.agent;

import dev.rmq.agent.ha.Group;
import dev.rmq.agent.ha.Member;
import dev.rmq.agent.ha.Relay;
import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Copies consumer offsets from the master to this Pod's replica.
 *
 * <p>A replica of RocketMQ 5.5.0 cannot parse its master's offsets (apache/rocketmq#10284), so
 * consumers would start again after a failover.
 */
final class OffsetSync {
    private static final int TIMEOUT_MS = 10_000;
    private static final int ROUND_MS = 30_000;

    /** The role is checked again after this many updates: a new master keeps its own offsets. */
    private static final int ROLE_CHECK_INTERVAL = 200;

    /** RocketMQ uses groups such as CID_RMQ_SYS_REVIVE_GROUP without creating them. */
    private static final String SYSTEM_GROUP_PREFIX = "CID_RMQ_SYS_";

    private final Transport transport;
    private final Consumer<String> log;
    private String lastProblem = "";

    OffsetSync(Transport transport, Consumer<String> log) {
        this.transport = transport;
        this.log = log;
    }

    /** Runs one round. A problem is logged when it first appears, and when it ends. */
    void run(Group group) {
        String master = master(group);
        if (master == null) {
            return;
        }
        String problem;
        try {
            problem = copy(group, master);
        } catch (IOException | IllegalArgumentException e) {
            problem = e.getMessage();
        } catch (OutOfMemoryError e) {
            problem = "the offset table does not fit into the coordinator's heap";
        }
        if (!problem.equals(lastProblem)) {
            log.accept(
                    problem.isEmpty()
                            ? "consumer offsets are copied again"
                            : "consumer offsets are not fully copied: " + problem);
        }
        lastProblem = problem;
    }

    /** Returns the address of the broker that the local replica follows, or null. */
    private String master(Group group) {
        Json status =
                transport
                        .call(
                                group.local,
                                new Request(RequestCode.GET_BROKER_HA_STATUS),
                                TIMEOUT_MS)
                        .json();
        String haAddress = status.get("haClientRuntimeInfo").get("masterAddr").text("");
        for (Member member : group.members) {
            if (!status.get("master").isTrue() && haAddress.startsWith(member.host + ":")) {
                return member.address;
            }
        }
        return null;
    }

    /** Returns the master's offsets that differ from the replica's, by "topic@group". */
    private Map<String, String> differences(Group group, String master) throws IOException {
        // Each entry is kept as JSON text: a tree of a large table would not fit into the heap.
        Map<String, String> local = new HashMap<>();
        read(group.local, (key, queues) -> local.put(key, queues.toString()));
        Map<String, String> differences = new HashMap<>();
        read(
                master,
                (key, queues) -> {
                    Json own = Json.parse(local.getOrDefault(key, "{}"));
                    local.remove(key);
                    Map<String, Json> offsets = queues.members();
                    offsets.keySet()
                            .removeIf(queue ->
                                    offsets.get(queue).number(-1) == own.get(queue).number(-1));
                    if (!offsets.isEmpty() && key.contains("@")) {
                        differences.put(key, Json.write(offsets));
                    }
                });
        return differences;
    }

    /** Returns what was left undone, or an empty string. */
    private String copy(Group group, String master) throws IOException {
        long deadline = EventLoop.now() + ROUND_MS;
        Map<String, String> wanted = differences(group, master);
        List<String> changed = new ArrayList<>(wanted.keySet());
        // If rounds run out of time, every entry still gets its turn.
        Collections.shuffle(changed);

        Set<String> created = new HashSet<>();
        Set<String> rejected = new TreeSet<>();
        int updates = 0;
        for (String key : changed) {
            String[] names = key.split("@", 2);
            for (Map.Entry<String, Json> queue : Json.parse(wanted.get(key)).members().entrySet()) {
                if (updates++ % ROLE_CHECK_INTERVAL == 0 && !master.equals(master(group))) {
                    return lastProblem;
                }
                if (EventLoop.now() > deadline) {
                    return "a round takes more than " + ROUND_MS / 1000 + " s";
                }
                Request update =
                        new Request(RequestCode.UPDATE_CONSUMER_OFFSET)
                                .with("topic", names[0])
                                .with("consumerGroup", names[1])
                                .with("queueId", queue.getKey())
                                .with(Relay.OFFSET_COPY, "true")
                                .with("commitOffset", queue.getValue().number(-1));
                Response response = transport.call(group.local, update, TIMEOUT_MS);
                if (!response.isAnswered()) {
                    throw new IOException(group.local + " " + response.problem());
                }
                if (!response.isSuccess()) {
                    boolean isMissing = response.code == Response.SUBSCRIPTION_GROUP_NOT_EXIST;
                    if (isMissing
                            && names[1].startsWith(SYSTEM_GROUP_PREFIX)
                            && created.add(names[1])) {
                        createGroup(master, names[1]);
                    }
                    rejected.add(key + " (code " + response.code + ")");
                    break;
                }
            }
        }
        return rejected.isEmpty()
                ? ""
                : "the replica rejects "
                        + rejected.size()
                        + ", such as "
                        + rejected.iterator().next();
    }

    private void read(String broker, BiConsumer<String, Json> visitor) throws IOException {
        Json.forEachMember(
                call(broker, new Request(RequestCode.GET_ALL_CONSUMER_OFFSET)).body,
                "offsetTable",
                visitor);
    }

    /** The replica copies the group from the master, and then accepts its offsets. */
    private void createGroup(String master, String name) throws IOException {
        String config = Json.write(Collections.singletonMap("groupName", name));
        call(master, new Request(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, config));
    }

    private Response call(String broker, Request request) throws IOException {
        Response response = transport.call(broker, request, TIMEOUT_MS);
        if (!response.isSuccess()) {
            throw new IOException(broker + " " + response.problem());
        }
        return response;
    }
}
