package dev.rmq.agent.ha;

import static dev.rmq.agent.ha.Servers.LOCAL;
import static dev.rmq.agent.ha.Servers.MASTER;
import static dev.rmq.agent.ha.Servers.RECEIVING;
import static dev.rmq.agent.remoting.RequestCode.CONTROLLER_ELECT_MASTER;
import static dev.rmq.agent.remoting.RequestCode.CONTROLLER_GET_SYNC_STATE_DATA;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_HA_STATUS;
import static dev.rmq.agent.remoting.RequestCode.GET_KVLIST_BY_NAMESPACE;
import static dev.rmq.agent.remoting.RequestCode.PUT_KV_CONFIG;
import static dev.rmq.agent.remoting.RequestCode.TCP_PROBE;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_BROKER_CONFIG;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.AclState;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Response.Outcome;

import org.junit.jupiter.api.Test;

import java.util.Collections;

/** Single decisions of the agent inside b0. */
public class BrokerGuardTest {
    private final Servers servers = new Servers();

    private BrokerGuard start(boolean hasElections, String... settings) {
        return servers.drive(
                new BrokerGuard(Servers.group("b0", settings), hasElections, 0, servers));
    }

    private boolean isReady() {
        servers.run(6000);
        return servers.isReady;
    }

    private void lead() {
        servers.controller(0, 4, "012")
                .status(LOCAL, MASTER)
                .status("b1:10911", RECEIVING)
                .status("b2:10911", RECEIVING);
    }

    @Test
    public void isReadyAsTheMasterOrInSync() {
        start(false);
        assertFalse(isReady());
        servers.status(LOCAL, RECEIVING).controller(1, 4, "12");
        assertFalse(isReady());
        servers.controller(1, 4, "012");
        assertTrue(isReady());
        servers.controller(0, 5, "0");
        assertFalse(isReady(), "elected, but still a replica");
        servers.respond("c0:9878", CONTROLLER_GET_SYNC_STATE_DATA, "");
        assertTrue(isReady(), "without controllers, a replica that has a master");
        servers.status(LOCAL, MASTER);
        assertTrue(isReady());
        servers.status(LOCAL, "");
        assertFalse(isReady());
    }

    @Test
    public void needsNoControllerInReplicatedMode() {
        BrokerGuard guard = start(false, "controllerAddr=");
        servers.status(LOCAL, RECEIVING);
        assertTrue(isReady());
        guard.onPreStop(servers.now, null);
        assertEquals(1, servers.preStopsFinished);
    }

    @Test
    public void switchoverKeepsTheBrokerPermissionAndElectsOnlyBehindItsOwnFence() {
        BrokerGuard guard = start(false);
        lead();
        servers.config(LOCAL, 2, "b0", 4).run(2000);
        guard.onPreStop(servers.now, null);
        servers.run(1000);
        assertEquals(
                Collections.singletonList(
                        LOCAL
                                + " {}minInSyncReplicas=1001\n"
                                + "asyncLearner=true\n"
                                + "brokerIP2=b2\n"
                                + "brokerPermission=4"),
                servers.sent(UPDATE_BROKER_CONFIG));
        assertTrue(servers.sent(CONTROLLER_ELECT_MASTER).isEmpty(), "not drained");
        servers.config(LOCAL, 1001, "b2", 4).run(3000);
        assertTrue(servers.sent(CONTROLLER_ELECT_MASTER).get(0).contains("brokerId=3"));
        servers.controller(2, 5, "2").run(2000);
        assertEquals(0, servers.preStopsFinished);
        servers.controller(2, 5, "12").run(1000);
        assertEquals(1, servers.preStopsFinished);
    }

    @Test
    public void aBlockedMasterSwitchesOverAndRemainsAnOrdinaryReplica() {
        start(false).onBlocked();
        lead();
        Response blocked = new Response(14, AclState.BLOCKED, Json.parse("{}"), new byte[0], 1);
        servers.respond("b1:10911", GET_BROKER_HA_STATUS, blocked)
                .respond("b2:10911", GET_BROKER_HA_STATUS, blocked)
                .config(LOCAL, 2, "b0", 6)
                .run(8000);
        assertEquals(Collections.emptyList(), servers.sent(UPDATE_BROKER_CONFIG));

        servers.status("b1:10911", RECEIVING).run(3000);
        String fence = servers.sent(UPDATE_BROKER_CONFIG).get(0);
        assertEquals(LOCAL + " {}minInSyncReplicas=1002\nbrokerIP2=b1\nbrokerPermission=6", fence);
        servers.config(LOCAL, 1002, "b1", 6).run(4000);
        assertTrue(servers.sent(CONTROLLER_ELECT_MASTER).get(0).contains("brokerId=2"));
        servers.controller(1, 5, "012").status(LOCAL, RECEIVING).run(2000);
        assertTrue(servers.log.toString().contains("switchover finished"), servers.log.toString());
        assertEquals(0, servers.preStopsFinished);
    }

    @Test
    public void switchoverElectsNoReplicaIfTheFenceDoesNotHold() {
        BrokerGuard guard = start(false);
        lead();
        servers.config(LOCAL, 2, "b0", 6).run(2000);
        guard.onPreStop(servers.now, null);
        servers.run(6000);
        assertTrue(servers.sent(CONTROLLER_ELECT_MASTER).isEmpty());
        assertEquals(1, servers.preStopsFinished);
    }

    @Test
    public void liftsAnAbandonedFenceOfAReleasedCoordinator() {
        start(true);
        lead();
        servers.config(LOCAL, 9, "b2", 4).run(14_000);
        assertTrue(servers.sent(UPDATE_BROKER_CONFIG).isEmpty());
        servers.run(4000);
        assertEquals(
                LOCAL + " {}minInSyncReplicas=2\nbrokerIP2=b0\nbrokerPermission=4",
                servers.sent(UPDATE_BROKER_CONFIG).get(0));
    }

    @Test
    public void liftsAFenceAtOnceWhenNoReplicaIsInSync() {
        start(true);
        lead();
        servers.controller(0, 4, "0").config(LOCAL, 1001, "b2", 6).run(2000);
        assertFalse(servers.sent(UPDATE_BROKER_CONFIG).isEmpty());
    }

    @Test
    public void keepsTheFenceOfARequestedSwitchoverWhenNoReplicaIsInSync() {
        start(true);
        lead();
        servers.config(LOCAL, 2, "b0", 6).run(2000);
        servers.respond("c0:9878", CONTROLLER_GET_SYNC_STATE_DATA, Response.of(Outcome.UNREACHABLE))
                .run(7000);
        assertTrue(servers.log.toString().contains("for a switchover"), servers.log.toString());
        servers.controller(0, 4, "0").config(LOCAL, 1001, "b2", 6).run(14_000);
        assertEquals(Collections.emptyList(), servers.sent(UPDATE_BROKER_CONFIG));
        servers.run(15_000);
        assertFalse(servers.sent(UPDATE_BROKER_CONFIG).isEmpty());
    }

    @Test
    public void fencesItselfForUnreachableReplicasButNotForBusyOnes() {
        start(true);
        servers.controller(0, 4, "012").status(LOCAL, MASTER).config(LOCAL, 2, "b0", 6);
        servers.respond("b2:10911", TCP_PROBE, Response.of(Outcome.ANSWERED)).run(30_000);
        assertTrue(servers.sent(UPDATE_BROKER_CONFIG).isEmpty());
        servers.respond("b2:10911", TCP_PROBE, Response.of(Outcome.UNREACHABLE))
                .run(Lease.EXPIRY_MS);
        assertEquals(
                LOCAL + " {}minInSyncReplicas=1001", servers.sent(UPDATE_BROKER_CONFIG).get(0));
    }

    @Test
    public void respondsThroughANameServerWhileTheFirstIsUnreachable() {
        start(true, "namesrvAddr=n0:9876;n1:9876");
        lead();
        servers.respond("n1:9876", PUT_KV_CONFIG, "");
        servers.respond(
                        "n1:9876",
                        GET_KVLIST_BY_NAMESPACE,
                        "{\"table\":{\"b1:10911\":\"7\",\"b2:10911\":\"8\"}}")
                .run(3000);
        assertEquals(
                Collections.singletonList(
                        "n1:9876 {key=b0:10911, namespace=lives, value=b1:10911:7,b2:10911:8}"),
                servers.sent(PUT_KV_CONFIG));
    }
}
