package dev.rmq.agent.ha;

import static dev.rmq.agent.ha.Servers.LOCAL;
import static dev.rmq.agent.ha.Servers.MASTER;
import static dev.rmq.agent.ha.Servers.RECEIVING;
import static dev.rmq.agent.remoting.RequestCode.CONTROLLER_GET_SYNC_STATE_DATA;
import static dev.rmq.agent.remoting.RequestCode.NOTIFY_BROKER_ROLE_CHANGED;
import static dev.rmq.agent.remoting.RequestCode.UPDATE_BROKER_CONFIG;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The preStop hook of b0, with forwarding and ACL. */
public class DepartureTest {
    private static final String CONNECTED_MASTER =
            "{\"master\":true,\"inSyncSlaveNums\":1,\"masterCommitLogMaxOffset\":7,"
                    + "\"haConnectionInfo\":[{\"inSync\":true,\"diff\":0}]}";

    private final Servers servers = new Servers();
    private final RecordingRelay relay = new RecordingRelay();
    private final BrokerGuard guard =
            servers.drive(
                    new BrokerGuard(
                            Servers.group("b0", "authenticationEnabled=true"), false, 0, servers));

    @BeforeEach
    public void lead() {
        servers.controller(0, 4, "012").status(LOCAL, CONNECTED_MASTER).config(LOCAL, 2, "b0", 6);
        servers.status("b1:10911", RECEIVING).status("b2:10911", RECEIVING).run(70_000);
        servers.config("b1:10911", 2, "b1", 6).config("b2:10911", 2, "b2", 6);
    }

    @Test
    public void waitsForNothingOnceTheWholeGroupIsStopping() {
        servers.respond("b1:10911", RequestCode.GET_BROKER_CONFIG, Relay.STOPPING_KEY + "=true");
        guard.onPreStop(servers.now, relay);
        servers.run(2000);
        assertTrue(relay.isStopping);
        assertEquals(0, servers.preStopsFinished);
        servers.respond(
                "b2:10911", RequestCode.GET_BROKER_CONFIG, Response.of(Response.Outcome.REFUSED));
        servers.run(700);
        assertEquals(1, servers.preStopsFinished);
        assertTrue(servers.sent(UPDATE_BROKER_CONFIG).isEmpty());
    }

    private void stopAndAwaitFence() {
        guard.onPreStop(servers.now, relay);
        for (int i = 0; i < 500 && servers.sent(UPDATE_BROKER_CONFIG).isEmpty(); i++) {
            servers.run(100);
        }
        assertEquals("queue", relay.destination);
    }

    private void electB1() {
        stopAndAwaitFence();
        servers.config(LOCAL, 1001, "b1", 6).run(500);
        servers.controller(1, 5, "12").run(500);
    }

    @Test
    public void forwardsOnlyToAWritableMasterAndUntilClientsHaveLeft() {
        electB1();
        assertTrue(servers.sent(NOTIFY_BROKER_ROLE_CHANGED).toString().contains(LOCAL));
        servers.status("b1:10911", "{\"master\":true,\"inSyncSlaveNums\":0}").run(500);
        assertEquals("queue", relay.destination);
        servers.status("b1:10911", MASTER).run(34_000);
        assertEquals("b1:10911", relay.destination);
        relay.isBusy = true;
        servers.run(20_000);
        assertEquals(0, servers.preStopsFinished);
        relay.isBusy = false;
        servers.run(100);
        assertEquals(1, servers.preStopsFinished);
        assertEquals("local", relay.destination);
    }

    @Test
    public void followsASecondElectionButNotForever() {
        electB1();
        relay.isBusy = true;
        servers.status("b1:10911", MASTER).run(1000);
        servers.controller(2, 6, "12").status("b2:10911", MASTER).run(2000);
        assertEquals("b2:10911", relay.destination);
        servers.run(63_000);
        assertEquals(1, servers.preStopsFinished);
    }

    @Test
    public void doesNotProlongAnOutage() {
        electB1();
        servers.run(10_000);
        assertEquals(1, servers.preStopsFinished);
    }

    @Test
    public void prefersTheReplicaThatHasRunLongest() {
        servers.controller(0, 4, "02").run(10_000);
        servers.controller(0, 4, "012").run(10_000);
        stopAndAwaitFence();
        assertTrue(servers.sent(UPDATE_BROKER_CONFIG).get(0).contains("brokerIP2=b2"));
    }

    @Test
    public void waitsUntilARestartedReplicaKnowsTheConsumers() {
        servers.controller(0, 4, "0").run(10_000);
        long joinedAt = servers.now;
        servers.controller(0, 4, "012").run(30_000);
        stopAndAwaitFence();
        assertEquals(63_000, servers.now - joinedAt, 1500);
    }

    @Test
    public void replicaWaitsForTheControllersElection() {
        servers.status(LOCAL, RECEIVING).controller(1, 5, "012").run(3000);
        guard.onPreStop(servers.now, relay);
        servers.run(1000);
        servers.respond("c0:9878", CONTROLLER_GET_SYNC_STATE_DATA, "").run(10_000);
        servers.controller(1, 5, "012").run(3000);
        assertEquals(0, servers.preStopsFinished);
        servers.run(3000);
        assertEquals(1, servers.preStopsFinished);
    }
}
