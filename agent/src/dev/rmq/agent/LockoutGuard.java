package dev.rmq.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.remoting.AclState;
import dev.rmq.agent.remoting.Client;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.Properties;

/**
 * Keeps a server from enforcing ACL in a cluster that has been open, whose clients have no
 * passwords yet. The rollout then stops at this Pod.
 */
final class LockoutGuard {
    /** The address of the broker that a rollout replaces last. Set only if ACL is enforced. */
    private static final String PROPERTY = "rmq.firstBroker";

    private static final String MESSAGE =
            "rmq-agent: this cluster has run without ACL, so enforcing it now would lock out every"
                + " client. To stay open, set `acl.enabled: false`. To enable ACL in steps, set"
                + " `acl.enforce: false` first: see \"Enable ACL on a running cluster\" in"
                + " docs/security.md. Until then, do not delete the old Pods: their replacements"
                + " stop here too.\n";

    private LockoutGuard() {}

    /** Exits if the server must not start. */
    static void check(Pod pod) throws IOException, GeneralSecurityException {
        String firstBroker = System.getProperty(PROPERTY);
        if (firstBroker == null) {
            return;
        }
        Client client = new Client(Boolean.getBoolean("tls.enable"), null);
        boolean isBroker = System.getProperty("sun.java.command", "").contains("BrokerStartup");
        Properties config = isBroker ? pod.config() : new Properties();
        if (locksOut(AclState.of(client, firstBroker), config, new File("/tmp/rmq-open"))) {
            System.out.print(MESSAGE);
            File terminationLog = new File("/dev/termination-log");
            if (terminationLog.canWrite()) {
                Files.write(terminationLog.toPath(), MESSAGE.getBytes(UTF_8));
            }
            System.exit(1);
        }
    }

    /** {@code sawOpen} outlives the container, because the first broker may be restarting later. */
    static boolean locksOut(AclState firstBroker, Properties config, File sawOpen)
            throws IOException {
        if (firstBroker == AclState.OPEN && sawOpen.getParentFile().canWrite()) {
            Files.write(sawOpen.toPath(), new byte[0]);
        }
        return firstBroker != AclState.HAS_ACL
                && (firstBroker == AclState.OPEN || sawOpen.exists() || hasOpenStore(config));
    }

    /** A broker with ACL creates its database of users before the store's checkpoint file. */
    private static boolean hasOpenStore(Properties config) {
        String root = config.getProperty("storePathRootDir");
        return config.getProperty(AclState.USERS_KEY, "").contains(".LocalAuthentication")
                && new File(root, "checkpoint").exists()
                && !new File(root, "config/users").exists();
    }
}
