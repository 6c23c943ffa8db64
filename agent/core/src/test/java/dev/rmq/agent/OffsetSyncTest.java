package dev.rmq.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.ha.Group;
import dev.rmq.agent.ha.Member;
import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;

/** Copying consumer offsets from master b0 to the local replica. */
public class OffsetSyncTest {
    private final List<String> log = new ArrayList<>();
    private final List<String> updates = new ArrayList<>();
    private final List<String> created = new ArrayList<>();
    private final Set<String> unknownGroups = new HashSet<>();
    private final OffsetSync sync = new OffsetSync(this::call, log::add);
    private String ofMaster = "";
    private String ofReplica = "";
    private int promotedAfter = Integer.MAX_VALUE;

    private Response call(String address, Request request, int timeoutMillis) {
        int code = Response.SUCCESS;
        String body = "";
        if (request.code == RequestCode.GET_BROKER_HA_STATUS) {
            body =
                    "{\"haClientRuntimeInfo\":{\"masterAddr\":\"b0:10912\"},\"master\":"
                            + (updates.size() >= promotedAfter)
                            + "}";
        } else if (request.code == RequestCode.GET_ALL_CONSUMER_OFFSET) {
            String table = address.equals("b0:10911") ? ofMaster : ofReplica;
            if (table == null) {
                return Response.of(Response.Outcome.NO_RESPONSE);
            }
            body =
                    "{\"dataVersion\":{\"counter\":1},\"offsetTable\":{"
                            + table
                            + "},\"pullOffsetTable\":{\"x@y\":{0:1}}}";
        } else if (request.code == RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP) {
            created.add(address + " " + request.body);
        } else if (unknownGroups.contains(request.fields.get("consumerGroup"))) {
            code = Response.SUBSCRIPTION_GROUP_NOT_EXIST;
        } else {
            updates.add(String.join(" ", request.fields.values()));
        }
        return new Response(code, "", Json.parse("{}"), body.getBytes(UTF_8), 0);
    }

    private void run() {
        sync.run(
                new Group(
                        "b1",
                        new Properties(),
                        Collections.singletonList(new Member("b0", "b0", "b0", 10911, 10912))));
    }

    private static String table(int entries) {
        StringJoiner table = new StringJoiner(",");
        for (int i = 0; i < entries; i++) {
            table.add(
                    "\"a-topic-with-a-long-name-"
                            + i
                            + "@a-consumer-group\":{0:1000000,1:1000000,2:1000000,3:1000000}");
        }
        return table.toString();
    }

    @Test
    public void copiesOnlyOffsetsThatDifferIncludingResets() {
        ofMaster = "\"t@g\":{0:5,1:6,2:0},\"u@g\":{\"0\":1}";
        ofReplica = "\"t@g\":{0:5,1:9},\"u@g\":{0:1},\"gone@g\":{0:1}";
        run();
        assertEquals(Arrays.asList("6 g 1 true t", "0 g 2 true t"), updates);
        assertEquals(Collections.emptyList(), log);
    }

    @Test
    public void copiesATableOfSeveralMegabytesInOneRound() {
        ofMaster = table(30_000);
        assertTrue(ofMaster.length() > 2_000_000);
        run();
        assertEquals(120_000, updates.size());
    }

    @Test
    public void stopsWhenTheReplicaIsElected() {
        ofMaster = table(1000);
        promotedAfter = 1;
        run();
        assertEquals(200, updates.size());
    }

    @Test
    public void createsMissingSystemGroupsOnTheMasterButNotThoseOfUsers() {
        ofMaster = "\"revive@CID_RMQ_SYS_REVIVE_GROUP\":{0:5,1:5},\"t@deleted\":{0:1}";
        unknownGroups.addAll(Arrays.asList("CID_RMQ_SYS_REVIVE_GROUP", "deleted"));
        run();
        assertEquals(
                Collections.singletonList("b0:10911 {\"groupName\":\"CID_RMQ_SYS_REVIVE_GROUP\"}"),
                created);
        assertTrue(log.get(0).contains("the replica rejects 2"), log.toString());
    }

    @Test
    public void logsAFailureOnceAndItsEnd() {
        ofMaster = null;
        run();
        run();
        ofMaster = "";
        run();
        assertEquals(
                Arrays.asList(
                        "consumer offsets are not fully copied: b0:10911 did not respond",
                        "consumer offsets are copied again"),
                log);
    }
}
