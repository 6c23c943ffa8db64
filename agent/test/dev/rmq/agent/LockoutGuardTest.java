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

    private boolean locksOut(AclState firstBroker) throws IOException {
        return LockoutGuard.locksOut(firstBroker, config, new File(directory.getRoot(), "marker"));
    }

    @Test
    public void remembersAnOpenBrokerUntilItHasAcl() throws IOException {
        assertFalse(locksOut(NOT_RUNNING));
        assertFalse(locksOut(UNKNOWN));
        assertTrue(locksOut(OPEN));
        assertTrue(locksOut(NOT_RUNNING));
        assertTrue(locksOut(UNKNOWN));
        assertFalse(locksOut(HAS_ACL));
    }

    @Test
    public void aUsedStoreNeedsItsUsersOrAClusterWithAcl() throws IOException {
        config.setProperty("storePathRootDir", directory.getRoot().toString());
        config.setProperty(AclState.USERS_KEY, "provider.LocalAuthenticationMetadataProvider");
        assertFalse(locksOut(NOT_RUNNING));
        directory.newFile("checkpoint");
        assertTrue(locksOut(NOT_RUNNING));
        assertFalse(locksOut(HAS_ACL));
        directory.newFolder("config", "users");
        assertFalse(locksOut(NOT_RUNNING));
    }
}
