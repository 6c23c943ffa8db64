package dev.rmq.agent.tools;

import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_CLUSTER_INFO;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

public class JoinTest {
    @TempDir Path directory;

    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    public void setUp() throws IOException {
        cluster.environment.put("JOINED", "old:9876");
        cluster.environment.put("NAMESRV_ADDR", "new:9876");
        cluster.environment.put("POD_NAME", "pod-0");
        cluster.register("old:9876", "broker-a");
        cluster.register("new:9876");
        configure("pod-0", "broker-a", "pod-0");
    }

    private void configure(String pod, String name, String host) throws IOException {
        String config = "brokerName=" + name + "\nbrokerIP1=" + host + "\nlistenPort=10911\n";
        Files.write(directory.resolve(pod + ".conf"), config.getBytes(UTF_8));
    }

    private int join() {
        return Join.run(cluster.context(), directory);
    }

    @Test
    public void acceptsAnUnusedName() throws IOException {
        configure("pod-0", "fresh", "pod-0");
        assertEquals(0, join());
        assertEquals("", cluster.out() + cluster.err());
    }

    @Test
    public void rejectsANameInUse() {
        for (String version : new String[] {"4.9.7", "5.5.0"}) {
            cluster.respond(
                    "old:9876",
                    GET_BROKER_CLUSTER_INFO,
                    FakeCluster.recorded(version, "cluster-info").replace("broker-b", "broker-a"));
            assertEquals(1, join());
            assertTrue(
                    cluster.out()
                            .startsWith(
                                    "The cluster at old:9876 already has a broker named broker-a:"
                                            + " 127.0.0.1:"),
                    cluster.out());
        }
    }

    @Test
    public void onSharedNameServersRejectsAnotherClusterOrNamespace() {
        cluster.environment.remove("JOINED");
        cluster.environment.put("RMQ_OWN_CLUSTER", "billing");
        assertEquals(0, joinBeside("billing", "10.0.0.1"));
        assertEquals(1, joinBeside("shop", "10.0.0.1"));
        assertEquals(1, joinBeside("billing", "pod-0.brokers.staging.svc.cluster.local"));
    }

    private int joinBeside(String clusterName, String host) {
        String group = "{'cluster':'" + clusterName + "','brokerAddrs':{0:'" + host + ":10911'}}";
        String table = "{'brokerAddrTable':{'broker-a':" + group + "}}";
        cluster.respond("new:9876", GET_BROKER_CLUSTER_INFO, table.replace('\'', '"'));
        return join();
    }

    @Test
    public void acceptsAnotherReplicaOfItsOwnGroup() throws IOException {
        configure("pod-1", "broker-a", "broker-a");
        assertEquals(0, join());
    }

    @Test
    public void acceptsAFormerAddressThatItsOwnNameServersList() {
        cluster.register("new:9876", "broker-a");
        assertEquals(0, join());
    }

    @Test
    public void reportsThatItsOwnNameServersCouldNotBeChecked() {
        cluster.timeOut("new:9876", GET_BROKER_CLUSTER_INFO);
        assertEquals(1, join());
        assertTrue(
                cluster.out().endsWith("belongs to this release: new:9876 did not respond\n"),
                cluster.out());
    }

    @Test
    public void startsWhenAnOldNameServerIsDown() {
        cluster.timeOut("old:9876", GET_BROKER_CLUSTER_INFO);
        assertEquals(0, join());
        assertEquals(
                "Skipping the brokerName check on one name server: old:9876 did not respond\n",
                cluster.err());
    }

    @Test
    public void checksTheRemainingOldNameServers() {
        cluster.environment.put("JOINED", "down:9876 old:9876");
        assertEquals(1, join());
    }

    @Test
    public void failsWithoutItsConfiguration() {
        cluster.environment.put("POD_NAME", "pod-7");
        assertTrue(assertThrows(Failure.class, this::join).getMessage().contains("pod-7.conf"));
    }
}
