package dev.rmq.agent;

import static dev.rmq.agent.remoting.AclState.HAS_ACL;
import static dev.rmq.agent.remoting.AclState.NOT_RUNNING;
import static dev.rmq.agent.remoting.AclState.OPEN;
import static dev.rmq.agent.remoting.AclState.UNKNOWN;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import dev.rmq.agent.remoting.AclState;

import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

import java.io.File;
import java.io.IOException;
import java.util.Properties;

public class LockoutGuardTest {
    @Rule public final TemporaryFolder directory = new TemporaryFolder();

    private final Properties config = new Properties();

    private boolean blocks(AclState cluster) throws IOException {
        return LockoutGuard.blocks(cluster, config, new File(directory.getRoot(), "marker"));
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
        config.setProperty("storePathRootDir", directory.getRoot().toString());
        config.setProperty(AclState.USERS_KEY, "provider.LocalAuthenticationMetadataProvider");
        assertFalse(blocks(NOT_RUNNING));
        directory.newFile("checkpoint");
        assertTrue(blocks(NOT_RUNNING));
        assertFalse(blocks(HAS_ACL));
        directory.newFolder("config", "users");
        assertFalse(blocks(NOT_RUNNING));

        LockoutGuard.markStore(directory.getRoot().toString(), false);
        assertTrue(blocks(NOT_RUNNING));
        assertFalse(blocks(HAS_ACL));
        LockoutGuard.markStore(directory.getRoot().toString(), true);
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
