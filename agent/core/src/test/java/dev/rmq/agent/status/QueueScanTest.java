package dev.rmq.agent.status;

import static dev.rmq.agent.status.FakeServers.MASTER;
import static dev.rmq.agent.status.FakeServers.NAME_SERVER;
import static dev.rmq.agent.status.FakeServers.REPLICA;
import static dev.rmq.agent.status.FakeServers.header;
import static dev.rmq.agent.status.FakeServers.success;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Response;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The comparison of queue offsets. By default, both logs span the positions 1000 to 2000. */
public class QueueScanTest {
    private static final String EQUAL = "{'compared':['b:10911'],'queues':[]}";
    private static final String INCOMPLETE = "{'compared':[],'queues':[]}";

    /** The offsets 0 to 99 are in the sampled log, and later ones arrive after the sample. */
    private static final LongUnaryOperator POSITIONS = offset -> 1000 + 10 * offset;

    private final FakeServers servers = new FakeServers();

    @BeforeEach
    public void createTopic() {
        servers.secondMillis = 100;
        setLog(MASTER, 1000, 2000, 0);
        setLog(REPLICA, 1000, 2000, 0);
        setTopics(1);
        setQueue(MASTER, 0, 100);
    }

    private void setLog(String broker, long start, long end, long undispatched) {
        servers.respond(
                broker,
                28,
                String.format(
                        "{'table':{'commitLogMinOffset':'%s','commitLogMaxOffset':'%s',"
                                + "'dispatchBehindBytes':'%s'}}",
                        start, end, undispatched));
    }

    private void setTopics(int count) {
        servers.respond(
                MASTER,
                21,
                IntStream.range(0, count)
                        .mapToObj(index -> "'t" + index + "':{}")
                        .collect(Collectors.joining(",", "{'topicConfigTable':{", "}}")));
    }

    private static Response range(long min, long next) {
        return success(
                String.format(
                        "{'offsetTable':{{'queueId':3}:{'minOffset':%s,'maxOffset':%s}}}",
                        min, next));
    }

    private void setQueue(String broker, long min, long next) {
        setQueue(broker, min, () -> next, POSITIONS);
    }

    private void setQueue(String broker, long min, LongSupplier next, LongUnaryOperator positions) {
        servers.handle(broker, 202, request -> range(min, next.getAsLong()));
        servers.handle(
                broker,
                321,
                request -> {
                    long offset = Long.parseLong(request.fields.get("index"));
                    long position = positions.applyAsLong(offset);
                    return success(
                            offset < min || offset >= next.getAsLong()
                                    ? ""
                                    : "{'queueData':[{'physicOffset':" + position + "}]}");
                });
    }

    private Json comparison() throws IOException {
        return servers.collect().get("brokers").items().get(0).get("queueComparison");
    }

    private void assertComparison(String expected) throws IOException {
        assertEquals(expected, comparison().toString().replace('"', '\''));
    }

    private void assertDiverged(long onMaster, long onReplica) throws IOException {
        assertComparison(
                String.format(
                        "{'compared':['b:10911'],'queues':[{'topic':'t0','queue':3,'nextOffsets':"
                                + "{'a:10911':%s,'b:10911':%s},'diverged':['b:10911']}]}",
                        onMaster, onReplica));
    }

    @Test
    public void equalQueuesCostOneRequestPerBroker() throws IOException {
        setQueue(REPLICA, 40, 100);
        assertComparison(EQUAL);
        assertEquals(2, servers.count(".* (202|321)"));
    }

    @Test
    public void findsAnExpiredQueueThatANewVolumeRestarted() throws IOException {
        setQueue(MASTER, 100, 100);
        setQueue(REPLICA, 0, 0);
        assertDiverged(100, 0);
    }

    @Test
    public void findsItAfterTheNewVolumeBecameMaster() throws IOException {
        setQueue(MASTER, 0, 10);
        setQueue(REPLICA, 100, () -> 101, offset -> 1000);
        assertDiverged(10, 101);
    }

    @Test
    public void findsMessagesThatPrecedeTheReplicasLog() throws IOException {
        setLog(REPLICA, 1500, 2000, 0);
        setQueue(MASTER, 0, 20);
        setQueue(REPLICA, 0, 0);
        assertDiverged(20, 0);
    }

    @Test
    public void findsAQueueThatLostItsLastEntry() throws IOException {
        setQueue(REPLICA, 0, 99);
        assertDiverged(100, 99);
    }

    @Test
    public void findsABusyQueueThatIsOffByOne() throws IOException {
        AtomicLong next = new AtomicLong(200);
        setQueue(MASTER, 0, () -> next.addAndGet(50), POSITIONS);
        setQueue(REPLICA, 0, () -> next.addAndGet(50), offset -> POSITIONS.applyAsLong(offset + 1));
        assertEquals(1, comparison().get("queues").items().size());
    }

    @Test
    public void aBusyQueueIsNoDifference() throws IOException {
        AtomicLong next = new AtomicLong(200);
        setQueue(MASTER, 0, () -> next.addAndGet(50), POSITIONS);
        setQueue(REPLICA, 0, () -> next.addAndGet(50), POSITIONS);
        assertComparison(EQUAL);
    }

    @Test
    public void replicationLagAndDispatchLagAreNoDifference() throws IOException {
        setQueue(REPLICA, 0, 50);
        setLog(REPLICA, 1000, 1500, 0);
        assertComparison(EQUAL);
        setLog(REPLICA, 1000, 2000, 500);
        assertComparison(EQUAL);
    }

    @Test
    public void waitsForTheHeartbeatThatConfirmsAMessage() throws IOException {
        Tasks clock = new Tasks();
        setQueue(
                REPLICA, 0, () -> clock.elapsed() < 5 * servers.secondMillis ? 99 : 100, POSITIONS);
        assertComparison(EQUAL);
    }

    @Test
    public void paddingIsNoDifference() throws IOException {
        setQueue(MASTER, 0, 101);
        setQueue(REPLICA, 0, () -> 100, offset -> 0);
        assertComparison(EQUAL);
    }

    @Test
    public void aReplicaThatHasNotReachedTheQueueIsUnknown() throws IOException {
        setQueue(MASTER, 50, 100);
        setQueue(REPLICA, 0, 0);
        setLog(REPLICA, 1000, 1200, 0);
        assertComparison(INCOMPLETE);
        setQueue(MASTER, 100, 100);
        setLog(REPLICA, -1, 0, 0);
        assertComparison(INCOMPLETE);
    }

    @Test
    public void aTopicOrQueueThatTheReplicaLacksIsNoDifference() throws IOException {
        servers.handle(REPLICA, 202, request -> header(17, "no such topic", "{}"));
        assertComparison(EQUAL);
        servers.respond(REPLICA, 202, "{'offsetTable':{}}");
        assertComparison(EQUAL);
    }

    @Test
    public void aFailedRequestLeavesTheComparisonIncomplete() throws IOException {
        for (String broker : new String[] {MASTER, REPLICA}) {
            for (int code : new int[] {202, 321}) {
                setQueue(MASTER, 0, 100);
                setQueue(REPLICA, 0, 99);
                servers.handle(broker, code, request -> header(16, "", "{}"));
                assertComparison(INCOMPLETE);
            }
        }
        servers.handle(MASTER, 21, request -> header(16, "", "{}"));
        assertComparison("null");
    }

    @Test
    public void namesOnlyTheReplicaThatDiffers() throws IOException {
        servers.respond(
                NAME_SERVER,
                106,
                "{'brokerAddrTable':{'g':{'cluster':'c','brokerAddrs':"
                        + "{0:'a:10911',1:'b:10911',2:'c:10911',3:'down:10911'}}}}");
        servers.respond("c:10911", 26, "brokerId=2\n");
        servers.respond("c:10911", 907, "{'master':false}");
        setLog("c:10911", 1000, 2000, 0);
        setQueue(REPLICA, 0, 100);
        setQueue("c:10911", 0, 0);
        assertComparison(
                "{'compared':['b:10911','c:10911'],'queues':[{'topic':'t0','queue':3,'nextOffsets':"
                        + "{'a:10911':100,'b:10911':100,'c:10911':0},'diverged':['c:10911']}]}");
    }

    @Test
    public void boundsTheSnapshot() throws IOException {
        setTopics(5_000);
        setQueue(REPLICA, 0, 0);
        Json comparison = comparison();
        assertEquals(100, comparison.get("queues").items().size());
        assertEquals("[]", comparison.get("compared").toString());
        assertTrue(servers.count(REPLICA + " 202") < 250);
    }

    @Test
    public void boundsTheTime() throws IOException {
        setTopics(5_000);
        servers.handle(
                REPLICA,
                202,
                request -> {
                    new Tasks().sleepUntil(20);
                    return range(0, 100);
                });
        assertComparison(INCOMPLETE);
        assertTrue(servers.count(REPLICA + " 202") < 1_000);
    }
}
