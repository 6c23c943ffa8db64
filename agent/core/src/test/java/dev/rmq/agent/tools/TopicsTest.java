package dev.rmq.agent.tools;

import static dev.rmq.agent.remoting.RequestCode.DELETE_SUBSCRIPTIONGROUP;
import static dev.rmq.agent.remoting.RequestCode.DELETE_TOPIC_IN_BROKER;
import static dev.rmq.agent.remoting.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static dev.rmq.agent.remoting.RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.GET_ALL_TOPIC_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_AND_CREATE_TOPIC;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_BROKER_CONFIG;
import static dev.rmq.agent.tools.FakeCluster.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.Arrays.asList;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The master starts with recorded metadata, which includes the topic orders with two queues. */
public class TopicsTest {
    private static final String MASTER = "mq-broker-0.mq-broker.svc:10911";
    private static final String REPLICA = "mq-broker-1.mq-broker.svc:10911";
    private static final String NAME_SERVER = "mq-namesrv-0.mq-namesrv.svc:9876";
    private static final String DONE = "All topics and consumer groups exist on every broker.\n";

    private FakeCluster cluster;
    private Map<String, Object> topics;
    private Map<String, Object> groups;

    @BeforeEach
    public void setUp() {
        start("5.5.0");
    }

    private void start(String version) {
        cluster = new FakeCluster();
        cluster.limitSeconds = 700;
        topics =
                new LinkedHashMap<>(
                        Json.parse(recorded(version, "topics")).get("topicConfigTable").members());
        groups =
                new LinkedHashMap<>(
                        Json.parse(recorded(version, "consumer-groups"))
                                .get("subscriptionGroupTable")
                                .members());
        cluster.environment.put("BROKERS", MASTER + " " + REPLICA);
        cluster.environment.put("NAMESRV_ADDR", NAME_SERVER);
        cluster.environment.put("POD_NAMESPACE", "shop");
        cluster.environment.put("POD_NAME", "mq-topics-1a2b-x7k9q");
        addBroker(MASTER, "SYNC_MASTER");
        addBroker(REPLICA, "SLAVE");
        serveRoutes();
    }

    private void addBroker(String address, String role) {
        addBroker(address, role, topics, groups);
    }

    private void addBroker(
            String address, String role, Map<String, Object> topics, Map<String, Object> groups) {
        cluster.respond(
                address,
                GET_BROKER_CONFIG,
                "brokerClusterName=c\nbrokerPermission=4\nbrokerRole=" + role + "\n");
        cluster.respond(address, UPDATE_BROKER_CONFIG, "");
        cluster.handle(address, GET_ALL_TOPIC_CONFIG, request -> body("topicConfigTable", topics));
        cluster.handle(
                address,
                GET_ALL_SUBSCRIPTIONGROUP_CONFIG,
                request -> body("subscriptionGroupTable", groups));
        cluster.handle(address, UPDATE_AND_CREATE_TOPIC, request -> updateTopic(request, topics));
        cluster.handle(
                address, DELETE_TOPIC_IN_BROKER, request -> delete(topics, request, "topic"));
        cluster.handle(
                address, DELETE_SUBSCRIPTIONGROUP, request -> delete(groups, request, "groupName"));
        cluster.handle(
                address,
                UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
                request -> {
                    Json group = Json.parse(request.body);
                    Map<String, Object> config = new LinkedHashMap<>(group.members());
                    config.putIfAbsent("groupSysFlag", 0);
                    groups.put(group.get("groupName").text(""), config);
                    return FakeCluster.response(0, "{}", "");
                });
    }

    private void serveRoutes() {
        cluster.handle(
                NAME_SERVER,
                GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                request -> body("topicList", topics.keySet()));
    }

    private static Response delete(Map<String, Object> table, Request request, String field) {
        table.remove(request.fields.get(field));
        return FakeCluster.response(0, "{}", "");
    }

    private static Response updateTopic(Request request, Map<String, Object> topics) {
        String name = request.fields.get("topic");
        Map<String, Object> config =
                new HashMap<>(Json.parse(Json.write(topics.get(name))).members());
        for (String key : asList("perm", "readQueueNums", "writeQueueNums")) {
            config.put(key, Long.valueOf(request.fields.get(key)));
        }
        String attributes = request.fields.get("attributes");
        if (attributes != null) {
            config.put(
                    "attributes",
                    Collections.singletonMap(
                            "message.type", attributes.replace("+message.type=", "")));
        }
        topics.put(name, config);
        return FakeCluster.response(0, "{}", "");
    }

    private static Response body(String key, Object value) {
        return FakeCluster.response(0, "{}", Json.write(Collections.singletonMap(key, value)));
    }

    private void assertPrints(String expected, String... lines) {
        assertEquals(0, cluster.run("topics", lines));
        assertEquals(expected + DONE, cluster.out());
    }

    @Test
    public void changesNothingThatExists() {
        for (String version : asList("4.9.7", "5.5.0")) {
            start(version);
            cluster.respond(
                    NAME_SERVER,
                    GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                    recorded(version, "topic-list"));
            assertPrints(
                    "No changes were needed.\n",
                    "topic orders 2 NORMAL 6",
                    "topic in 1",
                    "group billing");
        }
    }

    @Test
    public void raisesTheMastersVersionsWhenAReplicaIsStalled() {
        cluster.respond(REPLICA, GET_ALL_TOPIC_CONFIG, "{\"topicConfigTable\":{}}");
        cluster.handle(
                MASTER,
                UPDATE_BROKER_CONFIG,
                request -> {
                    addBroker(REPLICA, "SLAVE");
                    return FakeCluster.response(0, "{}", "");
                });
        assertPrints(
                "Waiting: mq-broker-1 has not replicated topic orders yet\n"
                        + "mq-broker: a replica is stalled; forcing a metadata sync\n"
                        + "mq-broker: updated consumer group billing\n",
                "topic orders 2",
                "group billing");
        assertEquals(
                asList("30s " + MASTER + " {} brokerPermission=4"),
                cluster.requests(UPDATE_BROKER_CONFIG));
    }

    @Test
    public void createsTopicsAndConsumerGroupsOnTheMaster() {
        assertPrints(
                "mq-broker: created topic late, queues: 8, type: FIFO, allow: pub\n"
                        + "mq-broker: created consumer group g, ordered: true\n",
                "topic late 8 FIFO 2",
                "group g ordered");
        assertEquals(
                asList(
                        "0s "
                                + MASTER
                                + " {attributes=+message.type=FIFO, defaultTopic=TBW102,"
                                + " order=false, perm=2, readQueueNums=8, topic=late,"
                                + " topicFilterType=SINGLE_TAG, topicSysFlag=0, writeQueueNums=8}"),
                cluster.requests(UPDATE_AND_CREATE_TOPIC));
        assertEquals(
                "{\"groupName\":\"g\",\"consumeMessageOrderly\":true,\"groupSysFlag\":65536}",
                Json.write(groups.get("g")));
    }

    @Test
    public void addingQueuesKeepsTheOtherSettings() {
        topics.put(
                "t",
                Json.parse(
                        "{\"order\":true,\"perm\":4,\"readQueueNums\":16,"
                            + "\"topicFilterType\":\"MULTI_TAG\",\"topicSysFlag\":1,\"writeQueueNums\":2}"));
        assertPrints("mq-broker: updated topic t, queues: 8 (was 2)\n", "topic t 8");
        assertEquals(
                asList(
                        "0s "
                                + MASTER
                                + " {defaultTopic=TBW102, order=true, perm=4, readQueueNums=16,"
                                + " topic=t, topicFilterType=MULTI_TAG, topicSysFlag=1,"
                                + " writeQueueNums=8}"),
                cluster.requests(UPDATE_AND_CREATE_TOPIC));
    }

    @Test
    public void setsAMissingTypeAndThePermission() {
        assertPrints("mq-broker: updated topic in, type: DELAY\n", "topic in 1 DELAY");
        start("4.9.7");
        assertPrints("mq-broker: updated topic in, allow: pubSub\n", "topic in 1 - 6");
    }

    @Test
    public void neverRemovesQueuesOrChangesAType() {
        assertPrints(
                "mq-broker: updated topic orders, allow: sub\n"
                    + "mq-broker: topic orders keeps 2 queues instead of 1: removing queues would"
                    + " strand their messages\n"
                    + "mq-broker: topic orders keeps type NORMAL instead of FIFO: changing it would"
                    + " break existing clients\n",
                "topic orders 1 FIFO 4");
    }

    @Test
    public void widensATypeToMixed() {
        assertPrints("mq-broker: updated topic orders, type: MIXED\n", "topic orders 2 MIXED");
    }

    @Test
    public void aGroupFollowsItsDeclarationAndKeepsWhatWasSetByHand() {
        String config =
                "{'attributes':{},'brokerId':7,'consumeMessageOrderly':%s,'groupName':'g','groupSysFlag':%d,'retryMaxTimes':%d}"
                        .replace('\'', '"');
        groups.put(
                "g", Json.parse(String.format(config, false, 0, 5).replace("{}", "{\"a\":\"b\"}")));
        Object[][] steps = {
            {"group g ordered", true, 1 << 16, 5},
            {"group g ordered retries=0", true, 3 << 16, 0},
            {"group g retries=3", false, 2 << 16, 3},
            {"group g", false, 0, 16},
        };
        for (Object[] step : steps) {
            assertEquals(0, cluster.run("topics", (String) step[0]));
            assertEquals(
                    String.format(config, step[1], step[2], step[3]), Json.write(groups.get("g")));
        }
        groups.put("g", Json.parse(String.format(config, true, 0, 5)));
        assertPrints("No changes were needed.\n", "group g");
    }

    /** Adds a broker group with one master, and returns its topics. */
    private Map<String, Object> addSecondGroup() {
        String master = "mq-broker-g1-0.mq-broker-g1.svc:10911";
        Map<String, Object> table = new LinkedHashMap<>();
        cluster.environment.put("BROKERS", MASTER + " " + REPLICA + " " + master);
        addBroker(master, "SYNC_MASTER", table, new LinkedHashMap<>());
        cluster.respond(
                NAME_SERVER, GET_ALL_TOPIC_LIST_FROM_NAMESERVER, "{\"topicList\":[\"f\",\"n\"]}");
        return table;
    }

    @Test
    public void aPinnedTopicStaysOnItsGroupsAndANewOneIsOnTheFirst() {
        // Whether each group has the topic before, and afterwards.
        boolean[][] cases = {
            {false, false, true, false},
            {true, false, true, false},
            {false, true, false, true},
            {true, true, true, true},
        };
        for (String command : asList("topics", "topic-sync")) {
            for (boolean[] has : cases) {
                setUp();
                Map<String, Object> second = addSecondGroup();
                for (int i = 0; i < 2; i++) {
                    if (has[i]) {
                        (i == 0 ? topics : second).put("f", topics.get("orders"));
                    }
                }
                assertEquals(0, cluster.run(command, "topic f 4 FIFO pinned", "topic n 1"));
                assertEquals(
                        asList(has[2], has[3], true),
                        asList(
                                topics.containsKey("f"),
                                second.containsKey("f"),
                                second.containsKey("n")));
                assertEquals(has[0] && has[1], cluster.out().contains("can reorder its messages"));
            }
        }
    }

    @Test
    public void aPinnedTopicIsNotCreatedWhileAMasterIsUnknown() {
        cluster.environment.put("BROKERS", MASTER + " mq-broker-g1-0.mq-broker-g1.svc:10911");
        assertEquals(1, cluster.run("topics", "topic f 4 FIFO pinned", "topic n 1"));
        assertEquals(asList(false, true), asList(topics.containsKey("f"), topics.containsKey("n")));
    }

    @Test
    public void theSyncDeletesOnceAndEverywhere() {
        Set<String> kept = new TreeSet<>(asList("%DLQ%other", "%RETRY%other+u", "%RETRY%gg", "tt"));
        topics.clear();
        for (String name : asList("t", "%RETRY%other+t", "%RETRY%g", "%RETRY%g+u", "%DLQ%g")) {
            topics.put(name, Json.parse("{}"));
        }
        kept.forEach(name -> topics.put(name, Json.parse("{}")));
        groups.put("g", Json.parse("{}"));
        Map<String, Object> routes = new LinkedHashMap<>(topics);
        cluster.handle(
                NAME_SERVER,
                GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                request -> body("topicList", routes.keySet()));
        cluster.handle(
                NAME_SERVER,
                DELETE_TOPIC_IN_NAMESRV,
                request -> {
                    assertEquals("c", request.fields.get("clusterName"));
                    return delete(routes, request, "topic");
                });

        String[] lines = {"absent topic t", "absent group g"};
        assertEquals(0, cluster.run("topic-sync", lines));
        assertEquals(kept, topics.keySet());
        assertEquals(kept, routes.keySet());
        assertFalse(groups.containsKey("g"));
        String offsets = REPLICA + " {cleanOffset=true, groupName=g, removeOffset=true}";
        assertTrue(cluster.requests(DELETE_SUBSCRIPTIONGROUP).toString().contains(offsets));
        assertTrue(
                cluster.requests(DELETE_TOPIC_IN_BROKER)
                        .toString()
                        .contains(REPLICA + " {topic=t}"));

        // Neither a restarted sync nor the Job deletes the topic once it exists again.
        topics.put("t", Json.parse("{}"));
        routes.put("t", "");
        assertEquals(0, cluster.run("topic-sync", lines));
        assertEquals(0, cluster.run("topics", lines));
        assertTrue(topics.containsKey("t") && routes.containsKey("t"));

        assertEquals(0, cluster.run("topic-sync", "topic t 1"));
        assertEquals(0, cluster.run("topic-sync", lines));
        assertFalse(topics.containsKey("t") || routes.containsKey("t"));
    }

    @Test
    public void theSyncWaitsUntilAReplicaHasLostTheTopic() {
        Map<String, Object> copy = new LinkedHashMap<>(topics);
        addBroker(REPLICA, "SLAVE", copy, groups);
        cluster.events.put(10L, () -> copy.remove("orders"));
        assertEquals(0, cluster.run("topic-sync", "absent topic orders"));
        assertTrue(
                cluster.out()
                        .contains("mq-broker-1 has not replicated the deletion of topic orders"),
                cluster.out());
    }

    @Test
    public void theJobNeverDeletesAndStopsForLaterValues() {
        cluster.events.put(
                20L, () -> groups.put(Revision.GROUP, Json.parse(Revision.write(-5).body)));
        assertEquals(0, cluster.run("topics", "absent topic orders"));
        assertEquals(
                "Waiting: mq-broker-0 waits for the deletions of the topic sync\n"
                        + "Stopped, because later values are being applied.\n",
                cluster.out());
        assertTrue(topics.containsKey("orders"));
    }

    @Test
    public void waitsForReplicasAndThenForNameServers() {
        cluster.respond(REPLICA, GET_ALL_TOPIC_CONFIG, recorded("5.5.0", "topics"));
        cluster.respond(
                NAME_SERVER, GET_ALL_TOPIC_LIST_FROM_NAMESERVER, recorded("5.5.0", "topic-list"));
        cluster.events.put(10L, () -> addBroker(REPLICA, "SLAVE"));
        cluster.events.put(20L, this::serveRoutes);
        assertPrints(
                "mq-broker: created topic late, queues: 1\n"
                        + "Waiting: mq-broker-1 has not replicated topic late yet\n"
                        + "Waiting: mq-namesrv-0 has no route for topic late yet\n",
                "topic late 1");
        assertEquals(1, cluster.requests(UPDATE_AND_CREATE_TOPIC).size());
    }

    @Test
    public void recreatesATopicThatAFailoverLost() {
        cluster.events.put(
                2L,
                () -> {
                    topics.remove("late");
                    addBroker(MASTER, "SLAVE");
                    addBroker(REPLICA, "SYNC_MASTER");
                });
        assertEquals(0, cluster.run("topics", "topic late 1"));
        assertTrue(cluster.requests(UPDATE_AND_CREATE_TOPIC).get(1).startsWith("2s " + REPLICA));
    }

    @Test
    public void aMalformedResponseDoesNotMeanThatSomethingIsMissing() {
        for (int code :
                new int[] {
                    GET_BROKER_CONFIG, GET_ALL_TOPIC_CONFIG, GET_ALL_SUBSCRIPTIONGROUP_CONFIG
                }) {
            setUp();
            cluster.respond(MASTER, code, "{}");
            assertEquals(1, cluster.run("topics", "topic orders 1", "group billing"));
            assertTrue(
                    cluster.out()
                            .startsWith("Waiting: mq-broker-0 sent a malformed response\nFAILED"),
                    cluster.out());
            assertEquals(asList(), cluster.requests(UPDATE_AND_CREATE_TOPIC));
            assertEquals(asList(), cluster.requests(UPDATE_AND_CREATE_SUBSCRIPTIONGROUP));
        }
    }

    @Test
    public void failsAfterTenMinutes() {
        cluster.reject(MASTER, UPDATE_AND_CREATE_TOPIC);
        assertEquals(1, cluster.run("topics", "topic late 1"));
        assertEquals(602, cluster.seconds());
        assertTrue(
                cluster.out()
                        .startsWith("Waiting: mq-broker-0 rejected the request (code 16): denied;"),
                cluster.out());
        assertTrue(
                cluster.out().endsWith("  kubectl -n shop delete job mq-topics-1a2b\n"),
                cluster.out());
    }

    @Test
    public void theNumberOfReadsDoesNotGrowWithTheTopics() {
        String[] lines = new String[20_000];
        for (int i = 0; i < lines.length; i++) {
            lines[i] = "topic t" + i + " 1";
        }
        assertEquals(0, cluster.run("topics", lines));
        assertEquals(lines.length, cluster.requests(UPDATE_AND_CREATE_TOPIC).size());
        assertEquals(4, cluster.requests(GET_ALL_TOPIC_CONFIG).size());
    }

    @Test
    public void rejectsAnInvalidArgumentBeforeAnyRequest() {
        for (String line : asList("topic t", "topic t many", "topic t 1 - 7", "group", "queue q")) {
            assertEquals(2, cluster.run("topics", "topic late 1", line), line);
        }
        assertEquals(asList(), cluster.requests(GET_BROKER_CONFIG));
    }
}
