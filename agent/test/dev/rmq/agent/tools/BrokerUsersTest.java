package dev.rmq.agent.tools;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import dev.rmq.agent.remoting.RequestCode;

import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

public class BrokerUsersTest {
    private static final String BROKER = "broker:10911";

    @Rule public final TemporaryFolder folder = new TemporaryFolder();

    @Test
    public void aMissingSecretBlocksNoRevocationAndCreatesNoUser() throws IOException {
        FakeCluster cluster = new FakeCluster();
        cluster.respond(
                BROKER, RequestCode.AUTH_LIST_USER, "[{\"username\":\"shop\",\"password\":\"a\"}]");
        cluster.respond(
                BROKER,
                RequestCode.AUTH_LIST_ACL,
                "[{\"subject\":\"User:shop\",\"policies\":[{\"policyType\":\"Custom\",\"entries\":"
                        + "[{\"resource\":\"Topic:a\",\"actions\":[\"Pub\"],"
                        + "\"decision\":\"Allow\"}]}]}]");
        cluster.respond(BROKER, RequestCode.AUTH_UPDATE_ACL, "");
        cluster.respond(BROKER, RequestCode.AUTH_DELETE_ACL, "");
        Path file = folder.newFile().toPath();
        Files.write(file, Arrays.asList("sync prune", "user shop gone", "user new gone"));

        new BrokerUsers(cluster.context(), BROKER)
                .sync(new DeclaredUsers(file, folder.newFolder().toPath()));

        List<String> deletions = cluster.requests(RequestCode.AUTH_DELETE_ACL);
        assertEquals(1, deletions.size());
        assertTrue(deletions.get(0), deletions.get(0).contains("Topic:a"));
        assertEquals(Collections.emptyList(), cluster.requests(RequestCode.AUTH_CREATE_USER));
        assertEquals(Collections.emptyList(), cluster.requests(RequestCode.AUTH_UPDATE_USER));
    }
}
