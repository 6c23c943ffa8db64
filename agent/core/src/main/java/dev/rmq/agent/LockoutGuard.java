package dev.rmq.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.ha.Group;
import dev.rmq.agent.remoting.AclState;
import dev.rmq.agent.remoting.Client;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.Properties;

/**
 * Keeps a server from enforcing ACL in a cluster that has been open, whose clients have no
 * passwords yet, or whose brokers would reject each other's {@link Translation translated}
 * addresses. Such a server is blocked: its Pod never becomes ready, so the rollout stops.
 */
public final class LockoutGuard {
    /** The system property with the name that lists a server's peers. It closes the ports. */
    public static final String MEMBERS = "rmq.members";

    /** The addresses of the brokers that a rollout replaces last. Set only if ACL is enforced. */
    private static final String PROPERTY = "rmq.firstBrokers";

    /** Exists while the server is blocked. It outlives the container, and probe.sh prints it. */
    private static final File REASON = new File("/tmp/rmq-open");

    /** Marks a store that has a database of users, but whose last clients had no passwords. */
    private static final String STORE_MARKER = "rmq-open";

    private static final String USERS = "config/users";

    private static final String MESSAGE =
            "rmq-agent: this cluster has run without ACL, so enforcing it now would lock out every"
                + " client. To stay open, set `acl.enabled: false`. To enable ACL in steps, set"
                + " `acl.enforce: false` first: see \"Enable ACL on a running cluster\" in"
                + " docs/security.md. Until then, keep the old Pods: their replacements serve no"
                + " client.\n";

    private static volatile boolean locksOut;

    private LockoutGuard() {}

    /**
     * Exits if the server is blocked, unless it is a broker that starts as a replica. Its master
     * needs it to accept messages, and a restarted old broker returns blocked too.
     *
     * @param config the broker.conf, or nothing in another server
     */
    public static void check(Properties config) throws IOException, GeneralSecurityException {
        String firstBrokers = System.getProperty(PROPERTY);
        if (firstBrokers == null) {
            return;
        }
        Client client = new Client(Boolean.getBoolean("tls.enable"), null);

        String reason = null;
        if (blocks(AclState.ofFirst(client, firstBrokers.split(",")), config, REASON)) {
            reason = MESSAGE;
            locksOut = true;
        } else if (closesPorts() && config.containsKey("brokerName")) {
            Group group = Pod.AGENT.group();
            reason = Translation.find(client, group.self.pod, group.peers());
            keep(reason, REASON);
        }
        if (reason == null) {
            return;
        }
        if (!isReplica(config) || !isBlocked()) {
            Pod.exit(reason.trim());
        }
        System.out.print(reason);
    }

    public static boolean closesPorts() {
        return System.getProperty(MEMBERS) != null;
    }

    /** Returns true if this broker is blocked because its clients have no passwords. */
    public static boolean locksOut() {
        return locksOut;
    }

    /** DLedger could make this broker the leader, and has no switchover. */
    static boolean isReplica(Properties config) {
        return "SLAVE".equals(config.getProperty("brokerRole"))
                && !Boolean.parseBoolean(config.getProperty("enableDLegerCommitLog"));
    }

    public static boolean isBlocked() {
        return REASON.exists();
    }

    /** Keeps the answer in {@code reason}, because the first brokers may be restarting later. */
    static boolean blocks(AclState cluster, Properties config, File reason) throws IOException {
        boolean isBlocked =
                cluster != AclState.HAS_ACL
                        && (cluster == AclState.OPEN || reason.exists() || hasOpenStore(config));
        keep(isBlocked ? MESSAGE : null, reason);
        return isBlocked;
    }

    private static void keep(String reason, File file) throws IOException {
        if (reason == null) {
            Files.deleteIfExists(file.toPath());
        } else if (file.getParentFile().canWrite()) {
            Files.write(file.toPath(), reason.getBytes(UTF_8));
        }
    }

    /** Records in a broker's store whether its clients can have passwords. */
    public static void markStore(String root, boolean hasAcl) throws IOException {
        File marker = new File(root, STORE_MARKER);
        if (hasAcl) {
            Files.deleteIfExists(marker.toPath());
        } else if (new File(root, USERS).exists()) {
            DurableFiles.write(marker.toPath(), new byte[0]);
        }
    }

    /** A broker with ACL creates its database of users before the store's checkpoint file. */
    private static boolean hasOpenStore(Properties config) {
        String root = config.getProperty("storePathRootDir");
        return config.getProperty(AclState.USERS_KEY, "").contains(".LocalAuthentication")
                && new File(root, "checkpoint").exists()
                && (!new File(root, USERS).exists() || new File(root, STORE_MARKER).exists());
    }
}
