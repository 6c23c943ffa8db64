package dev.rmq.agent.tools;

import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_CONFIG;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Response.Outcome;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

public class SecretsTest {
    private enum Broker {
        ABSENT,
        SILENT,
        OPEN,
        WITHOUT_APP,
        WITH_APP,
        DENYING
    }

    /** An API server and two brokers. */
    private static final class World implements Secrets.Api {
        final FakeCluster cluster = new FakeCluster();
        final Map<String, String> passwords = new LinkedHashMap<>();
        final List<Broker> brokers;
        boolean hasDns = true;
        boolean quotesRequests;
        boolean isQuotaFull;
        Json metadata;

        World(Broker... brokers) {
            this.brokers = Arrays.asList(brokers);
        }

        @Override
        public boolean create(String secret, boolean isDryRun) throws IOException {
            if (quotesRequests && !isDryRun) {
                throw new IOException(secret);
            }
            if (isQuotaFull) {
                throw new IOException("HTTP 403 exceeded quota");
            }
            Json json = Json.parse(secret);
            metadata = json.get("metadata");
            String name = json.get("metadata").get("name").text(null);
            boolean isNew = !passwords.containsKey(name);
            if (isNew && !isDryRun) {
                passwords.put(name, json.get("stringData").get("password").text(null));
            }
            return isNew;
        }

        @Override
        public boolean isMounted(String name) {
            return isQuotaFull && passwords.containsKey(name);
        }

        @Override
        public void requireDns() throws IOException {
            if (!hasDns) {
                throw new IOException("no DNS");
            }
        }

        Response call(String address, Request request, int timeout) {
            Broker broker = brokers.get(Integer.parseInt(address));
            if (broker == Broker.ABSENT || broker == Broker.SILENT) {
                return Response.of(broker == Broker.ABSENT ? Outcome.REFUSED : Outcome.UNREACHABLE);
            }
            if (broker == Broker.OPEN) {
                return FakeCluster.response(0, "{}", "brokerName=a\n");
            }
            if (request.code == GET_BROKER_CONFIG || broker == Broker.DENYING) {
                return FakeCluster.response(16, "{}", "");
            }
            String user = broker == Broker.WITH_APP ? "app" : "other";
            return FakeCluster.response(0, "{}", "[{\"username\":\"" + user + "\"}]");
        }

        boolean has(Broker... kinds) {
            return Arrays.stream(kinds).anyMatch(brokers::contains);
        }

        int run() {
            cluster.environment.put("BROKERS", "0 1");
            cluster.environment.put("METADATA", "{\"labels\":{\"team\":\"a\\\"b\"}}");
            return new Secrets(cluster.context(), this, () -> this::call)
                    .run(Arrays.asList("user app app-secret", "administrator admin admin-secret"));
        }
    }

    @Test
    public void createsRandomPasswordsWithTheAdministratorsLast() {
        World world = new World(Broker.ABSENT, Broker.ABSENT);
        assertEquals(0, world.run());
        assertEquals(
                Arrays.asList("app-secret", "admin-secret"),
                new ArrayList<>(world.passwords.keySet()));
        assertEquals(2, new HashSet<>(world.passwords.values()).size());
        for (String password : world.passwords.values()) {
            assertTrue(password.matches("[0-9a-f]{32}"));
            assertFalse(world.cluster.out().contains(password));
        }
    }

    @Test
    public void createsASecretOnlyIfNoBrokerCanBeUsingItsPassword() {
        for (Broker first : Broker.values()) {
            for (Broker second : Broker.values()) {
                check(new World(first, second), "app-secret", "admin-secret");
                check(new World(first, second), "admin-secret", "app-secret");
            }
        }
    }

    private static void check(World world, String missing, String existing) {
        world.passwords.put(existing, "kept");
        boolean isAbsent = world.brokers.stream().allMatch(Broker.ABSENT::equals);
        boolean isFree =
                missing.equals("app-secret")
                        ? world.has(Broker.OPEN, Broker.WITHOUT_APP) && !world.has(Broker.WITH_APP)
                        : world.has(Broker.OPEN)
                                && !world.has(Broker.WITH_APP, Broker.WITHOUT_APP, Broker.DENYING);
        if (isAbsent || isFree) {
            assertEquals(0, world.run());
        } else {
            assertThrows(FakeCluster.StillWaiting.class, world::run, world.brokers + missing);
            assertEquals(2, world.cluster.out().split("Waiting: the Secret " + missing).length);
        }
        assertEquals(isAbsent || isFree, world.passwords.containsKey(missing));
        assertEquals("kept", world.passwords.get(existing));
    }

    @Test
    public void aFullQuotaBlocksOnlyAMissingSecret() {
        World world = new World(Broker.ABSENT, Broker.ABSENT);
        assertEquals(0, world.run());
        assertEquals("a\"b", world.metadata.get("labels").get("team").text(""));
        world.isQuotaFull = true;
        assertEquals(0, world.run());
        world.passwords.remove("app-secret");
        assertThrows(FakeCluster.StillWaiting.class, world::run);
        assertTrue(world.cluster.out().contains("app-secret cannot be created: HTTP 403"));
    }

    @Test
    public void readsTheClusterDomainFromTheSearchList() {
        String config =
                "nameserver 10.96.0.10\nsearch svc.svc.k8s.example. svc.k8s.example. k8s.example\n";
        assertEquals("k8s.example", KubernetesApi.searchedDomain(config));
        assertEquals(null, KubernetesApi.searchedDomain("search example.com\n"));
    }

    @Test
    public void completesWhenALostSecretIsRestored() {
        World world = new World(Broker.WITHOUT_APP, Broker.WITHOUT_APP);
        world.cluster.events.put(30L, () -> world.passwords.put("admin-secret", "restored"));
        assertEquals(0, world.run());
        assertEquals("restored", world.passwords.get("admin-secret"));
    }

    @Test
    public void waitsWithoutDnsAndNeverLogsAPassword() {
        World world = new World(Broker.ABSENT, Broker.ABSENT);
        world.hasDns = false;
        assertThrows(FakeCluster.StillWaiting.class, world::run);
        assertTrue(world.passwords.isEmpty());

        World quoting = new World(Broker.ABSENT, Broker.ABSENT);
        quoting.quotesRequests = true;
        assertThrows(FakeCluster.StillWaiting.class, quoting::run);
        assertFalse(quoting.cluster.out().contains("password"));
    }
}
