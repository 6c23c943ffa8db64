package dev.rmq.broker.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.EventLoop;
import dev.rmq.agent.Pod;
import dev.rmq.install.RequestHook;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Keeps a broker that may have lost unflushed messages from being elected.
 *
 * <p>After a power loss, the controllers can still list the broker as in sync, or as the master.
 * The other brokers would then truncate their logs to match its own. So it registers only once it
 * is out of sync, or its log is as long as that of every in-sync broker.
 *
 * <p>A replica that flushed before it confirmed has every acknowledged message, so it does not wait
 * for a broker that stays down. A master can have replicated more than it flushed.
 */
final class PowerLossCheck implements RequestHook {

    /** How long a complete replica lets a longer log go first, in case its own disk lost data. */
    static final long PRECEDENCE_MS = 30_000;

    /** RocketMQ repeats a failed registration at once, and delays its own ports meanwhile. */
    static final long RETRY_MS = 3000;

    private static final String MARKER_FILE = "rmq-boot-id";
    private static final String UNVERIFIED = "unverified";

    /** Follows the boot ID of a run with SYNC_FLUSH. */
    private static final String FLUSHED = " flushed";

    /** The other brokers of the group. */
    interface Peers {
        /** Returns the other in-sync brokers' addresses, or none if this broker is out of sync. */
        List<String> inSync(String controller) throws Exception;

        /** Returns true if the controller lists this broker as the master. */
        boolean isMaster(String controller) throws Exception;

        /** Returns true if the broker at this address has a longer log than this one. */
        boolean isAhead(String broker) throws Exception;
    }

    /** Holds the boot ID under which the log was last known to be complete. */
    private final Path marker;

    private final String verifiedMarker;
    private final boolean wasFlushed;
    private final Peers peers;
    private final LongSupplier clock;
    private final long startedAt;
    private boolean isVerified;
    private long nextCheckAt = Long.MIN_VALUE;
    private String obstacle = "";

    /** Must be called before the store starts, which creates the {@code abort} file. */
    PowerLossCheck(Path store, String bootId, boolean flushes, Peers peers, LongSupplier clock) {
        verifiedMarker = bootId + (flushes ? FLUSHED : "");
        this.peers = peers;
        this.clock = clock;
        marker = store.resolve(MARKER_FILE);
        startedAt = clock.getAsLong();
        String previous = read(marker);
        // The page cache outlives a killed process, but not a reboot or a move to another node.
        boolean hasSameKernel = !bootId.isEmpty() && bootId.equals(previous.split(" ")[0]);
        // An empty or truncated marker can also have been unverified.
        boolean wasVerified =
                Files.notExists(marker) || !UNVERIFIED.startsWith(previous.split(" ")[0]);
        wasFlushed = previous.endsWith(FLUSHED);
        isVerified = wasVerified && (hasSameKernel || !Files.exists(store.resolve("abort")));
        save();
    }

    static PowerLossCheck of(BrokerController broker) {
        return new PowerLossCheck(
                Paths.get(broker.getMessageStoreConfig().getStorePathRootDir()),
                read(Paths.get("/proc/sys/kernel/random/boot_id")),
                broker.getMessageStore().isSyncDiskFlush(),
                new GroupPeers(broker),
                EventLoop::now);
    }

    /** An exception fails the registration, and RocketMQ repeats it. */
    @Override
    public void doBeforeRequest(String controller, RemotingCommand request) {
        if (request.getCode() != RequestCode.CONTROLLER_REGISTER_BROKER || isVerified) {
            return;
        }
        if (clock.getAsLong() >= nextCheckAt) {
            String found = findObstacle(controller);
            if (!found.isEmpty() && !found.equals(obstacle)) {
                Pod.AGENT.log(
                        "waiting, because this broker may have lost unflushed messages: " + found);
            }
            obstacle = found;
            nextCheckAt = clock.getAsLong() + RETRY_MS;
        }
        if (!obstacle.isEmpty()) {
            throw new IllegalStateException(obstacle);
        }
        isVerified = true;
        save();
    }

    /** Returns why the broker must not register yet, or an empty string. */
    private String findObstacle(String controller) {
        List<String> inSync;
        boolean isComplete;
        try {
            inSync = peers.inSync(controller);
            isComplete = wasFlushed && !peers.isMaster(controller);
        } catch (Exception e) {
            return "the controller has not listed the in-sync brokers: " + e;
        }
        if (isComplete && clock.getAsLong() - startedAt >= PRECEDENCE_MS) {
            return "";
        }
        String unknown = "";
        for (String broker : inSync) {
            try {
                if (peers.isAhead(broker)) {
                    return broker + " has more messages";
                }
            } catch (Exception e) {
                unknown =
                        isComplete
                                ? ""
                                : broker
                                        + " does not respond. If it is gone for good, set its"
                                        + " volume aside: see docs/guides/recover.md";
            }
        }

        return unknown;
    }

    private void save() {
        String content = isVerified ? verifiedMarker : UNVERIFIED + (wasFlushed ? FLUSHED : "");
        try {
            DurableFiles.write(marker, content);
        } catch (IOException e) {
            Pod.AGENT.log("cannot write " + marker + ": " + e);
        }
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8).trim();
        } catch (IOException e) {
            return "";
        }
    }
}
