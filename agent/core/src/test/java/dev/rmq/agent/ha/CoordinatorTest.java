package dev.rmq.agent.ha;

import static dev.rmq.agent.ha.Servers.LOCAL;
import static dev.rmq.agent.ha.Servers.MASTER;
import static dev.rmq.agent.ha.Servers.RECEIVING;
import static dev.rmq.agent.remoting.RequestCode.CONTROLLER_ELECT_MASTER;
import static dev.rmq.agent.remoting.RequestCode.EXCHANGE_BROKER_HA_INFO;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_HA_STATUS;
import static dev.rmq.agent.remoting.RequestCode.GET_KV_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.NOTIFY_BROKER_ROLE_CHANGED;
import static dev.rmq.agent.remoting.RequestCode.PUT_KV_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.TCP_PROBE;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_BROKER_CONFIG;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Response.Outcome;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Single decisions of the sidecar of b1. The simulation tests how they interact. */
public class CoordinatorTest {
    private Servers servers = new Servers();
    private String setting = "";

    private Coordinator start(String podIp, String... disabled) {
        return servers.drive(
                new Coordinator(
                        Servers.group("b1", setting),
                        podIp,
                        new HashSet<>(Arrays.asList(disabled)),
                        0,
                        servers));
    }

    private void loseMaster(String... disabled) {
        servers = new Servers();
        start("10.0.0.9", disabled);
        servers.controller(0, 4, "012")
                .status(LOCAL, Servers.replica(0, 60))
                .status("b2:10911", Servers.replica(0, 50));
        servers.respond("n0:9876", PUT_KV_CONFIG, "").respond("n0:9876", GET_KV_CONFIG, "");
        servers.respond("b0:10911", GET_BROKER_CONFIG, "rmqReplicationGuard=true\n");
    }

    private static Response value(String value) {
        return new Response(0, "", Json.parse("{\"value\":\"" + value + "\"}"), new byte[0], 0);
    }

    @Test
    public void electsItselfOnlyAfterTheWaitingSendsOfTheMasterHaveTimedOut() {
        loseMaster();
        servers.run(4500);
        assertEquals(0, servers.sent(CONTROLLER_ELECT_MASTER).size());
        servers.run(2000);
        assertEquals(
                "c0:9878 {brokerId=2, brokerName=g, clusterName=C, designateElect=true}",
                servers.sent(CONTROLLER_ELECT_MASTER).get(0));
    }

    @Test
    public void aHigherSlaveTimeoutExtendsTheWait() {
        setting = "slaveTimeout=8000";
        loseMaster();
        servers.run(9500);
        assertEquals(0, servers.sent(CONTROLLER_ELECT_MASTER).size());
        servers.run(2000);
        assertFalse(servers.sent(CONTROLLER_ELECT_MASTER).isEmpty());
    }

    @Test
    public void doesNotElectIfTheMasterCannotFenceItself() {
        setting = "configBlackList=brokerConfigPath;minInSyncReplicas";
        loseMaster();
        servers.run(10_000);
        assertEquals(0, servers.sent(CONTROLLER_ELECT_MASTER).size());
    }

    @Test
    public void leavesTheElectionToTheControllersWhenEvidenceIsMissing() {
        Map<String, Consumer<Servers>> cases = new LinkedHashMap<>();
        cases.put(
                "the master accepts connections",
                s -> s.respond("b0:10911", TCP_PROBE, Response.of(Outcome.ANSWERED)));
        cases.put(
                "the master does not resolve",
                s -> s.respond("b0:10911", TCP_PROBE, Response.of(Outcome.UNRESOLVED)));
        cases.put(
                "the master has no replication guard",
                s -> s.respond("b0:10911", GET_BROKER_CONFIG, "brokerId=0\n"));
        cases.put(
                "the master's config is unknown",
                s -> s.respond("b0:10911", GET_BROKER_CONFIG, Response.of(Outcome.UNREACHABLE)));
        cases.put("another replica receives data", s -> s.status("b2:10911", RECEIVING));
        cases.put("another replica is a master", s -> s.status("b2:10911", MASTER));
        cases.put("another replica has more", s -> s.status("b2:10911", Servers.replica(0, 61)));
        cases.put("no other replica responds", s -> s.status("b2:10911", ""));
        cases.put("this replica is out of sync", s -> s.controller(0, 4, "02"));
        cases.put(
                "no name server responds",
                s -> s.respond("n0:9876", GET_KV_CONFIG, Response.of(Outcome.NO_RESPONSE)));
        cases.put(
                "the master responds",
                s -> s.respond("n0:9876", GET_KV_CONFIG, value("b2:10911:7,b1:10911:1")));
        cases.forEach((name, change) -> {
            loseMaster();
            change.accept(servers);
            servers.run(10_000);
            assertEquals(0, servers.sent(CONTROLLER_ELECT_MASTER).size(), name);
        });
        loseMaster("election");
        servers.run(10_000);
        assertEquals(0, servers.sent(CONTROLLER_ELECT_MASTER).size());
    }

    @Test
    public void discardsItsEvidenceWhenItsLoopIsLate() {
        loseMaster();
        for (int i = 0; i < 10; i++) {
            servers.run(4000);
            servers.now += 1000;
        }
        assertEquals(0, servers.sent(CONTROLLER_ELECT_MASTER).size());
    }

    @Test
    public void ignoresASwitchoverRequestThatDoesNotChange() {
        start("10.0.0.9");
        servers.controller(0, 4, "01")
                .status(LOCAL, RECEIVING)
                .config("b0:10911", 2, "b0", 6)
                .run(5000);
        servers.respond("n0:9876", GET_KV_CONFIG, value("1")).run(20_000);
        assertEquals(0, servers.sent(UPDATE_BROKER_CONFIG).size());
        for (int i = 2; i < 6; i++) {
            servers.respond("n0:9876", GET_KV_CONFIG, value(String.valueOf(i))).run(1000);
        }
        assertTrue(
                servers.sent(UPDATE_BROKER_CONFIG)
                        .get(0)
                        .startsWith("b0:10911 {}minInSyncReplicas=100"));
    }

    @Test
    public void aSwitchoverRequestMustChangeOnOneNameServer() {
        setting = "namesrvAddr=n0:9876;n1:9876;n2:9876";
        start("10.0.0.9");
        servers.controller(0, 4, "01").status(LOCAL, RECEIVING).config("b0:10911", 2, "b0", 6);
        for (int i = 0; i < 3; i++) {
            servers.respond("n" + i + ":9876", GET_KV_CONFIG, value(""));
        }
        servers.run(5000);
        // Delayed writes arrive one after another. Neither round may count, nor both together.
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 3; i++) {
                servers.respond("n" + i + ":9876", GET_KV_CONFIG, value(round + "" + i)).run(1000);
            }
            servers.run(10_000);
            assertEquals(0, servers.sent(UPDATE_BROKER_CONFIG).size());
        }
        servers.respond("n1:9876", GET_KV_CONFIG, value("20")).run(1000);
        servers.respond("n1:9876", GET_KV_CONFIG, value("21")).run(2000);
        assertFalse(servers.sent(UPDATE_BROKER_CONFIG).isEmpty());
    }

    @Test
    public void restartsAReplicaThatHasNoConnectionToItsMaster() {
        String[][] cases = {
            {"10.0.0.9", "10.0.0.9:41662", "0"},
            {"10.0.0.9", "10.0.0.90:41662", "1"},
            {"fd00:0:0:0:0:0:0:9", "[fd00:0:0:0:0:0:0:9]:41662", "0"},
            {"fd00:0:0:0:0:0:0:9", "fd00:0:0:0:0:0:0:9:41662", "0"},
            {"fd00:0:0:0:0:0:0:9", "[fd00:0:0:0:0:0:0:99]:41662", "1"},
        };
        for (String[] test : cases) {
            servers = new Servers();
            start(test[0]);
            servers.controller(0, 4, "0").status(LOCAL, RECEIVING);
            servers.status(
                            "b0:10911",
                            "{\"master\":true,\"haConnectionInfo\":[{\"addr\":\""
                                    + test[1]
                                    + "\"}]}")
                    .run(55_000);
            assertEquals(0, servers.restarts.size(), "the master may not admit it yet");
            servers.run(10_000);
            assertEquals(Integer.parseInt(test[2]), servers.restarts.size(), test[1]);
            assertTrue(
                    servers.sent(EXCHANGE_BROKER_HA_INFO)
                            .contains(
                                    LOCAL + " {masterAddress=b0:10911, masterHaAddress=b0:10912}"));
        }
    }

    @Test
    public void restartsAReplicaWithAFormerMastersAddressSooner() {
        start("10.0.0.9");
        servers.controller(2, 4, "2")
                .status(LOCAL, RECEIVING)
                .status("b2:10911", MASTER)
                .run(15_000);
        assertEquals(1, servers.restarts.size());
    }

    @Test
    public void restartsAReplicaThatRejectedItsRole() {
        start("10.0.0.9");
        Response error = new Response(1, "NullPointerException", Json.parse("{}"), new byte[0], 0);
        servers.controller(0, 12, "0")
                .status("b0:10911", MASTER)
                .respond(LOCAL, GET_BROKER_HA_STATUS, error)
                .run(15_000);
        assertEquals(1, servers.restarts.size());
    }

    @Test
    public void restartsAHungBrokerButNotOneThatIsRecovering() {
        start("10.0.0.9");
        servers.respond(LOCAL, GET_BROKER_HA_STATUS, Response.of(Outcome.REFUSED)).run(1_000_000);
        servers.respond(LOCAL, GET_BROKER_HA_STATUS, Response.of(Outcome.NO_RESPONSE)).run(295_000);
        assertEquals(Collections.emptyList(), servers.restarts);
        servers.run(10_000);
        assertEquals(
                Collections.singletonList("restarting b1: it has not responded for 300 s"),
                servers.restarts);
    }

    @Test
    public void restartsAMasterWhoseEpochIsBelowTheStoredOne() {
        for (String disabled : new String[] {"", "epochs"}) {
            servers = new Servers();
            Coordinator coordinator = start("10.0.0.9", disabled);
            coordinator.onStoredEpoch(servers.now, 4);
            servers.controller(1, 4, "1").status(LOCAL, MASTER).run(5000);
            assertEquals(0, servers.restarts.size());
            coordinator.onStoredEpoch(servers.now, 6);
            servers.run(5000);
            assertEquals(disabled.isEmpty() ? 1 : 0, servers.restarts.size());
        }
    }

    @Test
    public void announcesNoRoleToABrokerWithoutAnId() {
        setting = "authenticationEnabled=true";
        start("10.0.0.9");
        servers.controller(0, 1, "0", 1).status(LOCAL, "{\"master\":false}").run(3000);
        assertTrue(servers.sent(NOTIFY_BROKER_ROLE_CHANGED).isEmpty());
        servers.controller(0, 1, "0", 2).run(3000);
        assertFalse(servers.sent(NOTIFY_BROKER_ROLE_CHANGED).isEmpty());
    }

    @Test
    public void demotesAStaleMaster() {
        start("10.0.0.9");
        servers.controller(1, 5, "12")
                .status(LOCAL, MASTER)
                .status("b0:10911", RECEIVING)
                .run(3000);
        assertTrue(servers.sent(NOTIFY_BROKER_ROLE_CHANGED).isEmpty());
        servers.status("b0:10911", MASTER).run(2000);
        assertTrue(servers.sent(NOTIFY_BROKER_ROLE_CHANGED).get(0).startsWith("b0:10911 "));
    }
}
