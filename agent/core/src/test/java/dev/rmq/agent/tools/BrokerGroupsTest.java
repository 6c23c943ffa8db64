package dev.rmq.agent.tools;

import static dev.rmq.agent.remoting.RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.GET_ALL_TOPIC_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_CLUSTER_INFO;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_RUNTIME_INFO;
import static dev.rmq.agent.remoting.RequestCode.GET_CONSUME_STATS;
import static dev.rmq.agent.remoting.RequestCode.GET_MAX_OFFSET;
import static dev.rmq.agent.remoting.RequestCode.GET_MIN_OFFSET;
import static dev.rmq.agent.remoting.RequestCode.QUERY_CONSUMER_OFFSET;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_BROKER_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.WIPE_WRITE_PERM_OF_BROKER;
import static dev.rmq.agent.tools.FakeCluster.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.Arrays.asList;

import dev.rmq.agent.remoting.Response;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.StringJoiner;

/**
 * The old cluster has the group {@code a}. The group {@code b} is new, and registered with both.
 */
public class BrokerGroupsTest {
    private static final String A = "a:10911";
    private static final String B = "b:10911";
    private static final String DRAINED = "a is read-only and has no backlog\n";

    private FakeCluster cluster;

    @BeforeEach
    public void setUp() {
        cluster = new FakeCluster();
        cluster.environment.put("JOINED", "old:9876");
        cluster.environment.put("NAMESRV_ADDR", "new:9876");
        cluster.register("old:9876", "a", "b");
        cluster.register("new:9876", "b");
        cluster.respond("old:9876", WIPE_WRITE_PERM_OF_BROKER, "");
        cluster.respond("new:9876", WIPE_WRITE_PERM_OF_BROKER, "");
        addDrainedBroker(A, 4);
        addDrainedBroker(B, 6);
    }

    private void addDrainedBroker(String address, int permission) {
        setPermission(address, permission);
        setTopics(address, "orders");
        cluster.respond(address, UPDATE_BROKER_CONFIG, "");
        cluster.respond(address, GET_CONSUME_STATS, "{\"offsetTable\":{}}");
        cluster.respond(
                address,
                GET_ALL_SUBSCRIPTIONGROUP_CONFIG,
                "{\"subscriptionGroupTable\":{\"billing\":{}}}");
        cluster.respond(
                address,
                GET_BROKER_RUNTIME_INFO,
                "{\"table\":{\"scheduleMessageOffset_18\":\"7,7\"}}");
        setMaxOffsets(address, 7, 50);
        cluster.handle(address, GET_MIN_OFFSET, request -> offset(0));
        cluster.handle(address, QUERY_CONSUMER_OFFSET, request -> offset(50));
    }

    private void setPermission(String address, int permission) {
        String levels = "1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h";
        cluster.respond(
                address,
                GET_BROKER_CONFIG,
                "messageDelayLevel=" + levels + "\nbrokerPermission=" + permission + "\n");
    }

    /** Sets the offsets of the last delay level and of the half messages. */
    private void setMaxOffsets(String address, long delayed, long half) {
        cluster.handle(
                address,
                GET_MAX_OFFSET,
                request -> {
                    if (request.fields.get("topic").equals("RMQ_SYS_TRANS_HALF_TOPIC")) {
                        return offset(half);
                    }
                    return offset(request.fields.get("queueId").equals("17") ? delayed : 0);
                });
    }

    private void setTopics(String address, String... names) {
        StringJoiner table = new StringJoiner(",", "{\"topicConfigTable\":{", "}}");
        for (String name : names) {
            table.add("\"" + name + "\":{\"perm\":6}");
        }
        cluster.respond(address, GET_ALL_TOPIC_CONFIG, table.toString());
    }

    private static Response offset(long offset) {
        return FakeCluster.response(0, "{\"offset\":\"" + offset + "\"}", "");
    }

    private int run(String... arguments) {
        return cluster.run("broker-groups", arguments);
    }

    private void assertStatus(String expected) {
        assertEquals(0, run());
        assertEquals(expected, cluster.out());
    }

    private void assertWaits(String text) {
        assertThrows(FakeCluster.StillWaiting.class, () -> run("wait"));
        assertTrue(cluster.out().contains(text), cluster.out());
    }

    private void assertNothingClosed(String ending, String... arguments) {
        assertEquals(1, run(arguments));
        assertTrue(cluster.err().endsWith(ending), cluster.err());
        assertEquals(asList(), cluster.requests(WIPE_WRITE_PERM_OF_BROKER));
        assertEquals(asList(), cluster.requests(UPDATE_BROKER_CONFIG));
    }

    @Test
    public void unreadDeadLettersHoldBackARemovalButNotAMigration() {
        String topics = "{\"topicConfigTable\":{\"%DLQ%billing\":{\"readQueueNums\":1}}}";
        String count = "topic %DLQ%billing: 3 unread dead letters\n";
        cluster.respond(A, GET_ALL_TOPIC_CONFIG, topics);
        cluster.handle(
                A,
                GET_MAX_OFFSET,
                request -> offset(request.fields.get("topic").startsWith("%DLQ%") ? 3 : 0));
        assertEquals(0, run("wait"));
        assertTrue(cluster.out().contains(count), cluster.out());

        cluster.environment.remove("JOINED");
        cluster.register("new:9876", "a");
        assertWaits(count);

        String read = "{\"topic\":\"%DLQ%billing\"}:{\"brokerOffset\":3,\"consumerOffset\":3}";
        cluster.respond(A, GET_CONSUME_STATS, "{\"offsetTable\":{" + read + "}}");
        assertStatus(DRAINED);
    }

    /**
     * 4.9.7 omits the delay level from its statistics. 5.5.0 has a timer message and revive lag.
     */
    @Test
    public void reportsTheBacklogOfRealBrokers() {
        String[][] cases = {
            {"4.9.7", "4", "1 delayed message"}, {"5.5.0", "2", "2 delayed messages"}
        };
        for (String[] expected : cases) {
            setPermission(A, 6);
            setMaxOffsets(A, 1, 52);
            cluster.respond(A, GET_CONSUME_STATS, recorded(expected[0], "consume-stats"));
            cluster.respond(A, GET_BROKER_RUNTIME_INFO, recorded(expected[0], "runtime-info"));
            assertStatus(
                    "a is writable and has a backlog:\n  topic orders, consumer group billing: lag "
                            + expected[1]
                            + "\n  "
                            + expected[2]
                            + " pending\n  2 transactional messages pending\n");
        }
    }

    @Test
    public void anOffsetBeyondOneQueueDoesNotHideTheLagOfOthers() {
        String queue =
                "{\"queueId\":%d,\"topic\":\"t\"}:{\"brokerOffset\":10,\"consumerOffset\":%d}";
        String queues =
                String.join(
                        ",",
                        String.format(queue, 0, 99),
                        String.format(queue, 1, 7),
                        String.format(queue, 2, 8));
        cluster.respond(A, GET_CONSUME_STATS, "{\"offsetTable\":{" + queues + "}}");
        assertWaits("topic t, consumer group billing: lag 5\n");
    }

    @Test
    public void waitsForTimerMessagesOutsideTheTimerWheel() {
        cluster.respond(
                A,
                GET_BROKER_RUNTIME_INFO,
                "{\"table\":{\"scheduleMessageOffset_18\":\"7,7\",\"timerOffsetBehind\":\"3\"}}");
        assertWaits("3 delayed messages pending");
        setUp();
        cluster.respond(
                A,
                GET_BROKER_CONFIG,
                "brokerPermission=4\nmessageDelayLevel=1s\ntimerRocksDBEnable=true");
        assertWaits("delayed messages unknown: a:10911 keeps timer messages in RocksDB");
    }

    @Test
    public void countsHalfMessagesBeforeTheFirstTransactionCheck() {
        cluster.handle(
                A,
                QUERY_CONSUMER_OFFSET,
                request -> FakeCluster.response(Response.QUERY_NOT_FOUND, "{}", ""));
        assertWaits("50 transactional messages pending");
        setMaxOffsets(A, 7, 0);
        assertStatus(DRAINED);
    }

    @Test
    public void waitNeedsSixDrainedPollsInARow() {
        cluster.events.put(25L, () -> setMaxOffsets(A, 8, 50));
        cluster.events.put(30L, () -> setMaxOffsets(A, 7, 50));
        assertEquals(0, run("wait"));
        assertEquals(60, cluster.seconds());
        assertEquals(
                DRAINED
                        + "a is read-only and has a backlog:\n  1 delayed message pending\n"
                        + DRAINED,
                cluster.out());
    }

    @Test
    public void waitContinuesWhileTheGroupIsWritable() {
        setPermission(A, 6);
        assertWaits("a is writable and has no backlog\n");
    }

    @Test
    public void waitContinuesWhileAnyResponseIsMissingRejectedOrMalformed() {
        int[] codes = {
            GET_BROKER_CONFIG,
            GET_ALL_SUBSCRIPTIONGROUP_CONFIG,
            GET_CONSUME_STATS,
            GET_BROKER_RUNTIME_INFO,
            GET_MAX_OFFSET,
            GET_MIN_OFFSET,
            QUERY_CONSUMER_OFFSET
        };
        for (int code : codes) {
            setUp();
            cluster.timeOut(A, code);
            assertWaits(A + " did not respond");
            setUp();
            cluster.reject(A, code);
            assertWaits(A + " rejected the request (code 16): denied");
            for (String body : new String[] {"", "{}", "{\"table\":{"}) {
                setUp();
                cluster.respond(A, code, body);
                assertWaits(A + " sent a malformed response");
            }
        }
    }

    @Test
    public void statusNamesTheCountThatIsUnknown() {
        cluster.timeOut(A, GET_CONSUME_STATS);
        assertStatus(
                "a is read-only and may have a backlog:\n"
                        + "  consumer lag unknown: a:10911 did not respond\n");
    }

    @Test
    public void waitContinuesWhileTheGroupHasNoMaster() {
        cluster.register("old:9876", "a 1:\"a:10911\"", "b");
        assertWaits("a is in an unknown state: a has no registered master\n");
    }

    @Test
    public void waitContinuesWhenTheGroupUnregisters() {
        cluster.events.put(10L, () -> cluster.register("old:9876", "b"));
        assertWaits("a has no registered master");
    }

    @Test
    public void waitFollowsAFailover() {
        addDrainedBroker("a2:10911", 4);
        cluster.timeOut(A, GET_BROKER_CONFIG);
        cluster.events.put(10L, () -> cluster.register("old:9876", "a 0:\"a2:10911\"", "b"));
        assertEquals(0, run("wait"));
        assertTrue(cluster.out().endsWith(DRAINED), cluster.out());
    }

    @Test
    public void closeUpdatesTheRoutesFirstAndThenEveryReplica() {
        cluster.register("old:9876", "a 0:\"a:10911\",1:\"a2:10911\"", "b");
        addDrainedBroker("a2:10911", 6);
        assertEquals(0, run("close"));
        assertEquals(
                "Waiting 35 s for producers to switch to other broker groups.\na is read-only\n",
                cluster.out());
        assertEquals(
                asList("0s old:9876 {brokerName=a}", "0s new:9876 {brokerName=a}"),
                cluster.requests(WIPE_WRITE_PERM_OF_BROKER));
        assertEquals(
                asList("35s a2:10911 {} brokerPermission=4", "35s a:10911 {} brokerPermission=4"),
                cluster.requests(UPDATE_BROKER_CONFIG));
    }

    @Test
    public void closeFailsIfAReplicaStaysWritable() {
        cluster.register("old:9876", "a 0:\"a:10911\",1:\"a2:10911\"", "b");
        assertEquals(1, run("close"));
        assertTrue(cluster.out().endsWith("broker groups.\n"), cluster.out());
        assertEquals(
                "Cannot update a: a2:10911 did not respond. Run the command again.\n",
                cluster.err());
    }

    @Test
    public void closeRequiresEveryUserTopicInAnotherGroup() {
        for (String[] expected : new String[][] {{"4.9.7", "in"}, {"5.5.0", "in\n  plain"}}) {
            cluster.respond(A, GET_ALL_TOPIC_CONFIG, recorded(expected[0], "topics"));
            assertNothingClosed("sends would fail:\n  " + expected[1] + "\n", "close");
        }
        setTopics(A, "orders", "%RETRY%billing", "%DLQ%billing");
        assertEquals(0, run("close"));
    }

    @Test
    public void closeFailsIfTheTopicsAreUnknown() {
        cluster.timeOut(B, GET_ALL_TOPIC_CONFIG);
        assertNothingClosed(
                "  orders\nThe topics of b are unknown: b:10911 did not respond\n", "close");
        setTopics(B, "orders");
        cluster.respond(A, GET_ALL_TOPIC_CONFIG, "{}");
        assertNothingClosed("a:10911 sent a malformed response\n", "close");
        cluster.register("old:9876", "a 1:\"a:10911\"", "b");
        assertNothingClosed("a has no registered master\n", "close");
    }

    @Test
    public void closeToleratesAnUnavailableGroupThatItDoesNotNeed() {
        cluster.register("old:9876", "a", "b", "c");
        assertEquals(0, run("close", "a"));
    }

    @Test
    public void oldGroupsCannotBeIdentifiedWithoutTheNewNameServers() {
        cluster.timeOut("new:9876", GET_BROKER_CLUSTER_INFO);
        assertNothingClosed("Cannot list the broker groups without a name server.\n", "open");
        assertEquals(0, run("open", "a"));
    }

    @Test
    public void oneNameServerIsEnough() {
        cluster.environment.put("JOINED", "down:9876 old:9876");
        assertStatus(DRAINED);
        assertEquals("Name server down:9876 did not respond\n", cluster.err());
    }

    @Test
    public void aNameSelectsOnlyThatGroup() {
        String unregistered = "No broker group named c is registered at old:9876.";
        assertNothingClosed(unregistered + "\n", "open", "c");
        assertNothingClosed(unregistered + "\n", "wait", "b", "c");
        assertEquals(0, run("open", "b", "c"));
        assertEquals(unregistered + " It is skipped.\n", cluster.err());
        assertEquals("b is writable\n", cluster.out());
        assertEquals(
                asList("0s b:10911 {} brokerPermission=6"), cluster.requests(UPDATE_BROKER_CONFIG));
    }

    @Test
    public void withoutAJoinedClusterAllGroupsAreSelected() {
        cluster.environment.remove("JOINED");
        cluster.register("new:9876", "a", "b");
        assertStatus(DRAINED + "b is writable and has no backlog\n");
        assertNothingClosed("  orders\n", "close");
        assertEquals(0, run("close", "b"));
        assertEquals(
                asList("35s b:10911 {} brokerPermission=4"),
                cluster.requests(UPDATE_BROKER_CONFIG));
    }

    @Test
    public void metadataPrintsTheResponsesAsYamlDocuments() {
        for (String version : new String[] {"4.9.7", "5.5.0"}) {
            String topics = recorded(version, "topics");
            String groups = recorded(version, "consumer-groups");
            cluster.respond(A, GET_ALL_TOPIC_CONFIG, topics);
            cluster.respond(A, GET_ALL_SUBSCRIPTIONGROUP_CONFIG, groups);
            assertEquals(0, run("metadata"));
            assertEquals("---\n" + topics + "\n---\n" + groups + "\n", cluster.out());
        }
    }

    @Test
    public void metadataPrintsNothingIfARequestFails() {
        cluster.timeOut(A, GET_ALL_SUBSCRIPTIONGROUP_CONFIG);
        assertEquals(1, run("metadata"));
        assertEquals("", cluster.out());
        assertEquals("a:10911 did not respond\n", cluster.err());
    }

    @Test
    public void anUnknownActionIsAUsageError() {
        assertEquals(2, run("drain"));
        assertTrue(cluster.err().startsWith("Usage: "), cluster.err());
    }
}
