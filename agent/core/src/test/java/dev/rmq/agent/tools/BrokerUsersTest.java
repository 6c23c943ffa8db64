package dev.rmq.agent.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.remoting.RequestCode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

public class BrokerUsersTest {
    private static final String BROKER = "broker:10911";

    @TempDir Path folder;

    private List<String> problems;

    /** Bit 0 of a user's number is the mark of a declared user, bit 1 that of its password. */
    @Test
    public void eachModeChangesOnlyWhatItOwns() throws IOException {
        for (String mode : Arrays.asList("update", "managed", "prune")) {
            for (int marks = 0; marks < 4; marks++) {
                List<AclRule> stored = new ArrayList<>();
                if ((marks & 1) != 0) {
                    stored.add(AclRule.DECLARED);
                }
                if ((marks & 2) != 0) {
                    stored.add(AclRule.DECLARED_PASSWORD);
                }
                String label = mode + " " + marks;
                boolean isManaged = mode.equals("managed");

                FakeCluster removed = sync(stored, "sync " + mode);
                assertEquals(
                        mode.equals("prune") || isManaged && (marks & 1) != 0 ? 1 : 0,
                        removed.requests(RequestCode.AUTH_DELETE_USER).size(),
                        label);

                FakeCluster listed = sync(stored, "sync " + mode, "user shop secret");
                boolean isKept = isManaged && marks < 2;
                assertEquals(
                        isKept ? 0 : 1,
                        listed.requests(RequestCode.AUTH_UPDATE_USER).size(),
                        label);
                assertEquals(isKept ? 1 : 0, problems.size(), label);
                String written = listed.requests(RequestCode.AUTH_UPDATE_ACL).toString();
                assertEquals((marks & 1) == 0, written.contains("DECLARED_USER"), label);
                assertEquals(!isKept && marks < 2, written.contains("DECLARED_PASSWORD"), label);
            }
        }
    }

    /** The broker's user `shop` has another password than the Secret. */
    private FakeCluster sync(List<AclRule> stored, String... lines) throws IOException {
        FakeCluster cluster = new FakeCluster();
        cluster.respond(
                BROKER, RequestCode.AUTH_LIST_USER, "[{\"username\":\"shop\",\"password\":\"a\"}]");
        cluster.respond(
                BROKER, RequestCode.AUTH_LIST_ACL, "[" + AclRule.toJson("User:shop", stored) + "]");
        cluster.respond(BROKER, RequestCode.AUTH_UPDATE_ACL, "");
        cluster.respond(BROKER, RequestCode.AUTH_UPDATE_USER, "");
        cluster.respond(BROKER, RequestCode.AUTH_DELETE_USER, "");
        Path secret =
                Files.createDirectory(Files.createTempDirectory(folder, "").resolve("secret"));
        Files.write(secret.resolve("password"), Collections.singleton("b \"c\""));
        Path file = Files.write(Files.createTempFile(folder, "", ""), Arrays.asList(lines));

        BrokerUsers users = new BrokerUsers(cluster.context(), BROKER);
        users.sync(new DeclaredUsers(file, secret.getParent()));
        problems = users.problems;
        return cluster;
    }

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
        Path file = Files.createTempFile(folder, "", "");
        Files.write(file, Arrays.asList("sync prune", "user shop gone", "user new gone"));

        new BrokerUsers(cluster.context(), BROKER)
                .sync(new DeclaredUsers(file, Files.createTempDirectory(folder, "")));

        List<String> deletions = cluster.requests(RequestCode.AUTH_DELETE_ACL);
        assertEquals(1, deletions.size());
        assertTrue(deletions.get(0).contains("Topic:a"), deletions.get(0));
        assertEquals(Collections.emptyList(), cluster.requests(RequestCode.AUTH_CREATE_USER));
        assertEquals(Collections.emptyList(), cluster.requests(RequestCode.AUTH_UPDATE_USER));
    }
}
