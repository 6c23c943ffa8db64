package dev.rmq.agent.tools;

import static dev.rmq.agent.remoting.RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.GET_ALL_TOPIC_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_AND_CREATE_TOPIC;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_BROKER_CONFIG;
import static dev.rmq.agent.tools.FakeCluster.recorded;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import static java.util.Arrays.asList;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import org.junit.Before;
import org.junit.Test;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The master starts with recorded metadata, which includes the topic orders with two queues. */
public class TopicsTest {
    private static final String MASTER = "mq-broker-0.mq-broker.svc:10911";
    private static final String REPLICA = "mq-broker-1.mq-broker.svc:10911";
    private static final String NAME_SERVER = "mq-namesrv-0.mq-namesrv.svc:9876";
    private static final String DONE = "All topics and consumer groups exist on every broker.\n";

    private FakeCluster cluster;
    private Map<String, Object> topics;
    private Map<String, Object> groups;

    @Before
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
        cluster.respond(
                address, GET_BROKER_CONFIG, "brokerPermission=4\nbrokerRole=" + role + "\n");
        cluster.respond(address, UPDATE_BROKER_CONFIG, "");
        cluster.handle(address, GET_ALL_TOPIC_CONFIG, request -> body("topicConfigTable", topics));
        cluster.handle(
                address,
                GET_ALL_SUBSCRIPTIONGROUP_CONFIG,
                request -> body("subscriptionGroupTable", groups));
        cluster.handle(address, UPDATE_AND_CREATE_TOPIC, this::updateTopic);
        cluster.handle(
                address,
                UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
                request -> {
                    Json group = Json.parse(request.body);
                    groups.put(group.get("groupName").text(""), group);
                    return FakeCluster.response(0, "{}", "");
                });
    }

    private void serveRoutes() {
        cluster.handle(
                NAME_SERVER,
                GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                request -> body("topicList", topics.keySet()));
    }

    private Response updateTopic(Request request) {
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
                        + "mq-broker: created consumer group g, ordered\n",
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
                "{\"groupName\":\"g\",\"consumeMessageOrderly\":true}",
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
    public void orderingAConsumerGroupKeepsItsOtherSettings() {
        groups.put(
                "g",
                Json.parse(
                        "{\"attributes\":{\"a\":\"b\"},\"consumeMessageOrderly\":false,\"groupName\":\"g\",\"retryMaxTimes\":3}"));
        assertPrints("mq-broker: updated consumer group g, ordered\n", "group g ordered");
        assertEquals(
                "{\"attributes\":{},\"consumeMessageOrderly\":true,\"groupName\":\"g\",\"retryMaxTimes\":3}",
                Json.write(groups.get("g")));
        assertPrints("No changes were needed.\n", "group g");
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
                    cluster.out(),
                    cluster.out()
                            .startsWith("Waiting: mq-broker-0 sent a malformed response\nFAILED"));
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
                cluster.out(),
                cluster.out()
                        .startsWith(
                                "Waiting: mq-broker-0 rejected the request (code 16): denied;"));
        assertTrue(
                cluster.out(),
                cluster.out().endsWith("  kubectl -n shop delete job mq-topics-1a2b\n"));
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
            assertEquals(line, 2, cluster.run("topics", "topic late 1", line));
        }
        assertEquals(asList(), cluster.requests(GET_BROKER_CONFIG));
    }
}
