package dev.rmq.install;

import dev.rmq.agent.LockoutGuard;
import dev.rmq.agent.ha.Relay;
import dev.rmq.agent.remoting.AclState;
import dev.rmq.broker.retention.Retention;
import dev.rmq.broker.users.UserCopy;

import java.util.Properties;

/** How the server is configured, which decides about its repairs. */
final class Setup {
    /** The broker.conf, or nothing in another server. */
    private final Properties config;

    Setup(Properties config) {
        this.config = config;
    }

    private boolean isEnabled(String key) {
        return Boolean.parseBoolean(config.getProperty(key));
    }

    boolean hasControllers() {
        return isEnabled("enableControllerMode");
    }

    boolean wantsGuard() {
        return hasControllers() && !"false".equals(config.getProperty("rmqReplicationGuard"));
    }

    boolean hasRaft() {
        return isEnabled("enableDLegerCommitLog");
    }

    boolean isFixedReplica() {
        return !hasControllers() && !hasRaft() && "SLAVE".equals(config.getProperty("brokerRole"));
    }

    boolean hasCleaner() {
        return config.containsKey(Retention.HOURS_KEY);
    }

    boolean storesUsers() {
        return !config.getProperty(AclState.USERS_KEY, "").isEmpty();
    }

    boolean syncsUsers() {
        return storesUsers() && System.getProperty(UserCopy.FIRST_GROUP) != null;
    }

    boolean hasAclProvider() {
        return ClassLoader.getSystemResource("dev/rmq/acl/DenyByDefaultProvider.class") != null;
    }

    boolean closesPorts() {
        return LockoutGuard.closesPorts();
    }

    boolean forwards() {
        return Boolean.getBoolean(Relay.PROPERTY);
    }
}
