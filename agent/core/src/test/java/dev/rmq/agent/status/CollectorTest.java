package dev.rmq.agent.status;

import static dev.rmq.agent.status.FakeServers.MASTER;
import static dev.rmq.agent.status.FakeServers.NAME_SERVER;
import static dev.rmq.agent.status.FakeServers.REPLICA;
import static dev.rmq.agent.status.FakeServers.header;
import static dev.rmq.agent.status.FakeServers.success;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.json.Json;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** The snapshots of scripted clusters. */
public class CollectorTest {
    private final FakeServers servers = new FakeServers();

    private static Json item(Json object, String key, int index) {
        return object.get(key).items().get(index);
    }

    private static String column(Json object, String key, String member) {
        return object.get(key).items().stream()
                .map(item -> item.get(member).text("-"))
                .collect(Collectors.joining(" "));
    }

    private static String[] names(int count) {
        String[] names = new String[count];
        Arrays.setAll(names, index -> "n" + index);
        return names;
    }

    private void useControllers(String addresses) {
        servers.respond(MASTER, 26, "enableControllerMode=true\ncontrollerAddr=" + addresses);
    }

    private void addController(String address, boolean isLeader, String peers) {
        servers.handle(
                address,
                1005,
                request ->
                        header(0, "", "{'isLeader':'" + isLeader + "','peers':'" + peers + "'}"));
        servers.respond(
                address,
                1006,
                "{'replicasInfoTable':{'g':{'masterAddress':'a:10911','masterEpoch':4,"
                    + "'inSyncReplicas':[{'brokerAddress':'a:10911'}],'notInSyncReplicas':[{'brokerAddress':'lost:10911'}]}}}");
    }

    @Test
    public void keepsNoSecret() throws IOException {
        servers.environment.put("RMQ_ACCESS_KEY", "SECRET-user");
        servers.environment.put("RMQ_SECRET_KEY", "SECRET-user-key");
        servers.addGroups("billing");
        servers.connect("x");
        servers.respond(
                MASTER,
                26,
                "initAuthenticationUser={'password':'SECRET'}\nold.brokerId=SECRET\nbrokerId=0\n");
        servers.respond(MASTER, 28, "{'table':{'brokerVersionDesc':'V5_5_0','other':'SECRET'}}");
        servers.respond(MASTER, 307, "{'properties':{'key':'SECRET'},'subscriptionSet':[]}");
        servers.respond(MASTER, 43, "{'offsetTable':{'t@billing':SECRET}}");
        servers.handle(REPLICA, 26, request -> header(16, "SECRET of another user", "{}"));
        servers.handle(REPLICA, 28, request -> header(1, "a.AclException: SECRET", "{}"));
        servers.handle(MASTER, 907, request -> header(1, "SECRET-user SECRET-user-key", "{}"));
        Json snapshot = servers.collect();
        assertFalse(snapshot.toString().contains("SECRET"), snapshot.toString());
        assertEquals("{\"brokerId\":\"0\"}", item(snapshot, "brokers", 0).get("config").toString());
        assertEquals("error error denied denied", column(snapshot, "failures", "kind"));
        assertEquals("code 1: *** ***", item(snapshot, "failures", 1).get("detail").text(""));
    }

    @Test
    public void keepsTheStateOfTheReplicationGuard() throws IOException {
        servers.respond(
                MASTER, 26, "rmqReplicationGuardComplete=false\nrmqReplicationGuard=true\n");
        Json snapshot = servers.collect();
        assertEquals("4", snapshot.get("revision").text(""));
        assertEquals(
                "{\"rmqReplicationGuard\":\"true\",\"rmqReplicationGuardComplete\":\"false\"}",
                item(snapshot, "brokers", 0).get("config").toString());
    }

    @Test
    public void readsTheLatestEpochOnlyInControllerMode() throws IOException {
        useControllers("c:9878");
        addController("c:9878", true, "n0:c:9878;");
        assertEquals("4 - -", column(servers.collect(), "brokers", "epoch"));
    }

    @Test
    public void silentServersShareOneDeadline() throws IOException {
        servers.secondMillis = 500;
        servers.environment.put("NAMESRV_ADDR", "dead:9876;" + NAME_SERVER);
        servers.silence(REPLICA);
        useControllers("dead:9878;c:9878");
        addController("c:9878", true, "n0:c:9878;n1:dead:9878;");
        Tasks clock = new Tasks();
        Json snapshot = servers.collect();
        assertTrue(clock.elapsed() < 2 * 3 * servers.secondMillis, clock.elapsed() + " ms");
        assertEquals("timeout timeout timeout timeout", column(snapshot, "failures", "kind"));
        assertEquals("true false false", column(snapshot, "brokers", "responded"));
        assertEquals(1, servers.count(REPLICA + " .*"));
    }

    @Test
    public void waitsForTheStatisticsOfABusyBroker() throws IOException {
        servers.statsMillis = 6 * servers.secondMillis;
        assertEquals("", column(servers.collect(), "failures", "kind"));
        servers.statsMillis = 10 * servers.secondMillis;
        assertTrue(column(servers.collect(), "failures", "detail").contains("no response"));
    }

    @Test
    public void stopsAskingAMasterThatFreezes() throws IOException {
        servers.addGroups(names(100));
        servers.handle(MASTER, 208, request -> null);
        Json snapshot = servers.collect();
        assertTrue(servers.count(MASTER + " 208") <= Servers.MAX_IN_FLIGHT);
        assertEquals("false -", column(snapshot, "brokers", "hasConsumerStats"));
        assertTrue(column(snapshot, "failures", "count").contains("90"));
    }

    @Test
    public void countsDeadLettersOrSaysThatItCouldNot() throws IOException {
        servers.addGroups("billing");
        servers.respond(
                MASTER,
                202,
                "{'offsetTable':{{'queueId':0}:{'minOffset':2,'maxOffset':7,'lastUpdateTimestamp':9}}}");
        assertEquals("5", column(servers.collect(), "consumerGroups", "deadLetters"));
        servers.handle(MASTER, 202, request -> header(16, "", "{}"));
        assertEquals("false -", column(servers.collect(), "brokers", "hasConsumerStats"));
    }

    @Test
    public void aProxyThatRejectsTheRequestIsRunning() throws IOException {
        servers.environment.put("RMQ_PROXIES", "dead, proxy:9080");
        servers.handle("proxy:9080", 106, request -> header(3, "", "{}"));
        Json snapshot = servers.collect();
        assertEquals("false true", column(snapshot, "proxies", "responded"));
        assertEquals("dead:8080", column(snapshot, "failures", "address"));
    }

    @Test
    public void retriesALoadBalancedNameServer() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        servers.handle(
                NAME_SERVER,
                106,
                request ->
                        attempts.incrementAndGet() < 3 ? null : success("{'brokerAddrTable':{}}"));
        Json snapshot = servers.collect();
        assertEquals("true", column(snapshot, "nameServers", "responded"));
        assertEquals("", column(snapshot, "failures", "kind"));
    }

    @Test
    public void asksEachPodOfAHeadlessService() throws IOException {
        servers.lookup = name -> Arrays.asList(NAME_SERVER, "other:9876");
        servers.respond("other:9876", 106, "{}");
        Json snapshot = servers.collect();
        assertEquals("ns:9876 other:9876", column(snapshot, "nameServers", "address"));
        assertFalse(item(snapshot, "nameServers", 1).get("groups").isPresent());
        assertEquals("error", column(snapshot, "failures", "kind"));
    }

    @Test
    public void listsThePeersBehindAControllerService() throws IOException {
        useControllers("service:9878");
        addController("service:9878", true, "c0:9878;c1:9878;");
        addController("c0:9878", false, "c0:9878;c1:9878;");
        addController("c1:9878", true, "c0:9878;c1:9878;");
        Json snapshot = servers.collect();
        assertEquals("c0:9878 c1:9878", column(snapshot, "controllers", "address"));
        assertEquals(MASTER, column(snapshot, "syncStates", "master"));
        assertEquals(1, servers.count(".* 1006"));
        assertEquals(1, servers.count("c1:9878 1006"));
    }

    @Test
    public void sendsNoNewerRequestToVersion4() throws IOException {
        servers.addGroups("billing");
        servers.respond(MASTER, 28, "{'table':{'brokerVersionDesc':'V4_9_7'}}");
        assertEquals("7", column(servers.collect(), "consumerGroups", "lag"));
        assertEquals(0, servers.count(MASTER + " (907|321)"));
    }

    @Test
    public void reportsLagAgeAndProgress() throws IOException {
        servers.addGroups("billing", "shipping", "TOOLS_CONSUMER", "CID_RMQ_SYS_TRANS");
        Json snapshot = servers.collect();
        assertEquals("billing shipping", column(snapshot, "consumerGroups", "name"));
        assertEquals("[] []", column(snapshot, "consumerGroups", "clients"));
        Json billing = item(snapshot, "consumerGroups", 0);
        assertEquals("3", column(billing, "queues", "queue"));
        assertEquals("false", column(billing, "queues", "hasProgressed"));
        assertEquals(
                "true", column(item(snapshot, "consumerGroups", 1), "queues", "hasProgressed"));
        assertEquals(
                snapshot.get("time").number(0) - 60_000,
                item(billing, "queues", 0).get("oldestUnconsumed").number(0),
                5_000);
    }

    @Test
    public void usesTheEarliestMessageIfTheNextIsDeleted() throws IOException {
        servers.addGroups("billing");
        servers.respond(
                MASTER,
                303,
                "{'consumeTimeSpanSet':[{'delayTime':"
                        + System.currentTimeMillis()
                        + ",'minTimeStamp':77,'messageQueue':{'queueId':3}}]}");
        assertEquals(
                "77",
                column(item(servers.collect(), "consumerGroups", 0), "queues", "oldestUnconsumed"));
    }

    @Test
    public void distinguishesUnknownClientsFromNone() throws IOException {
        servers.addGroups("billing");
        servers.handle(MASTER, 321, request -> header(1, "busy", "{}"));
        assertEquals("-", column(servers.collect(), "consumerGroups", "clients"));
        servers.handle(MASTER, 203, request -> header(1, "busy", "{}"));
        assertEquals("-", column(servers.collect(), "consumerGroups", "clients"));
    }

    @Test
    public void noticesAConsumerBehindAProxy() throws IOException {
        servers.addGroups("billing", "shipping");
        servers.handle(
                MASTER,
                321,
                request ->
                        success(
                                request.fields.get("consumerGroup").equals("billing")
                                        ? "{'subscriptionData':{}}"
                                        : "{}"));
        assertEquals(
                "true -", column(servers.collect(), "consumerGroups", "hasUnregisteredConsumer"));
    }

    @Test
    public void keepsDuplicateIdsAndEachSubscription() throws IOException {
        servers.addGroups("billing");
        servers.connect("x", "x", "y");
        servers.handle(
                MASTER,
                307,
                request ->
                        success(
                                "{'subscriptionSet':[{'topic':'%RETRY%billing'},{'topic':'t','subString':'"
                                        + request.fields.get("clientId")
                                        + "'}]}"));
        Json group = item(servers.collect(), "consumerGroups", 0);
        assertEquals("x x y", column(group, "clients", "id"));
        assertEquals("{\"t\":\"y\"}", item(group, "clients", 2).get("subscriptions").toString());
        assertEquals(2, servers.count(".* 307"));
    }

    @Test
    public void givesUpOnSilentClientsButNotOnTheirBroker() throws IOException {
        servers.addGroups("billing");
        servers.connect(names(50));
        Json snapshot = servers.collect();
        assertTrue(servers.count(".* 307") <= 6);
        assertTrue(column(snapshot, "failures", "kind").contains("skipped"));
        assertEquals(
                "false", column(item(snapshot, "consumerGroups", 0), "queues", "hasProgressed"));
    }

    @Test
    public void boundsConcurrencyAndTime() throws IOException {
        servers.addGroups(names(1_000));
        servers.handle(
                MASTER,
                203,
                request -> {
                    new Tasks().sleepUntil(20);
                    return header(206, "", "{}");
                });
        Json snapshot = servers.collect();
        assertEquals(Servers.MAX_IN_FLIGHT, servers.maxInFlightOnMaster.get());
        assertTrue(servers.count(".* 203") < 1_000);
        assertEquals(1_000, snapshot.get("consumerGroupCount").number(0));
        assertEquals("false -", column(snapshot, "brokers", "hasConsumerStats"));
        assertTrue(column(snapshot, "failures", "detail").contains("time limit"));
    }
}
