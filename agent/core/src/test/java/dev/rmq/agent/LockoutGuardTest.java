package dev.rmq.agent;

import static dev.rmq.agent.remoting.AclState.HAS_ACL;
import static dev.rmq.agent.remoting.AclState.NOT_RUNNING;
import static dev.rmq.agent.remoting.AclState.OPEN;
import static dev.rmq.agent.remoting.AclState.UNKNOWN;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.remoting.AclState;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

public class LockoutGuardTest {
    @TempDir Path directory;

    private final Properties config = new Properties();

    private boolean blocks(AclState cluster) throws IOException {
        return LockoutGuard.blocks(cluster, config, new File(directory.toFile(), "marker"));
    }

    @Test
    public void remembersAnOpenBrokerUntilItHasAcl() throws IOException {
        assertFalse(blocks(NOT_RUNNING));
        assertFalse(blocks(UNKNOWN));
        assertTrue(blocks(OPEN));
        assertTrue(blocks(NOT_RUNNING));
        assertTrue(blocks(UNKNOWN));
        assertFalse(blocks(HAS_ACL));
        assertFalse(blocks(UNKNOWN));
    }

    @Test
    public void aUsedStoreNeedsItsUsersOrAClusterWithAcl() throws IOException {
        config.setProperty("storePathRootDir", directory.toString());
        config.setProperty(AclState.USERS_KEY, "provider.LocalAuthenticationMetadataProvider");
        assertFalse(blocks(NOT_RUNNING));
        Files.createFile(directory.resolve("checkpoint"));
        assertTrue(blocks(NOT_RUNNING));
        assertFalse(blocks(HAS_ACL));
        Files.createDirectories(directory.resolve("config/users"));
        assertFalse(blocks(NOT_RUNNING));

        LockoutGuard.markStore(directory.toString(), false);
        assertTrue(blocks(NOT_RUNNING));
        assertFalse(blocks(HAS_ACL));
        LockoutGuard.markStore(directory.toString(), true);
        assertFalse(blocks(NOT_RUNNING));
    }

    @Test
    public void onlyAReplicaWithoutDledgerKeepsRunning() {
        assertFalse(LockoutGuard.isReplica(config));
        config.setProperty("brokerRole", "SYNC_MASTER");
        assertFalse(LockoutGuard.isReplica(config));
        config.setProperty("brokerRole", "SLAVE");
        assertTrue(LockoutGuard.isReplica(config));
        config.setProperty("enableDLegerCommitLog", "true");
        assertFalse(LockoutGuard.isReplica(config));
    }
}
