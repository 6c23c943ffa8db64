package dev.rmq.broker.retention;

import dev.rmq.agent.Background;
import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.EventLoop;
import dev.rmq.agent.Pod;
import dev.rmq.agent.remoting.Client;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.broker.BrokerRepairs;
import dev.rmq.install.Version;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Replaces RocketMQ's cleaner, which broker.conf turns off: a broker keeps a message until it is
 * consumed, and rejects new ones when its disk is full.
 */
public final class Retention {
    /** The broker.conf key for how long consumed messages stay. Its presence enables this part. */
    public static final String HOURS_KEY = "rmqReservedHours";

    static final String POD = String.valueOf(System.getenv("POD_NAME"));

    /** The broker.conf key for the path of the {@link GroupRules}. */
    private static final String RULES_KEY = "rmqConsumerGroups";

    /** These keys move pending messages to stores that this part does not read. */
    private static final String[] OTHER_STORE_KEYS = {
        "enableLmq", "popConsumerKVServiceEnable", "timerRocksDBEnable", "transRocksDBEnable"
    };

    private static final long ROUND_MS = 1000;

    private static final long RULES_MS = 5000;

    /** The time between two scans while no file is to be deleted. */
    private static final long IDLE_SCAN_MS = 10_000;

    /** A scan is followed by this multiple of its CPU time, which limits it to 4 % of a core. */
    private static final int REST_FACTOR = 24;

    private static final int MAX_FILES = 1000;

    final BrokerController controller;
    final Parts parts;
    final LogFiles log;
    final Replicas replicas = new Replicas();
    final Reserve reserve;
    final Report report;

    /** Null on a replica. */
    volatile Cleaner cleaner;

    /** Those of the last term as master. */
    volatile Transactions transactions;

    volatile Disk disk;

    /** When a round last ended without an error, on the clock of {@link EventLoop#now}. */
    volatile long succeededAt = EventLoop.now();

    /** The error of the last round, or the empty string. */
    volatile String failure = "";

    private final MessageStoreConfig config;
    private final Properties settings;
    private final Follower follower;
    private final Peers peers;
    private volatile boolean isStopping;
    private volatile Set<String> readersElsewhere;
    private long scannedAt;
    private long restUntil;
    private volatile long bytesPerRound;
    private long watchedEnd;
    private boolean isReplicationPaused;

    private Retention(BrokerController controller, Properties settings)
            throws IOException, GeneralSecurityException {
        this.controller = controller;
        this.settings = settings;
        config = controller.getMessageStoreConfig();
        log = new LogFiles(controller);
        Path state = Paths.get(config.getStorePathRootDir(), "rmq-releases");
        Releases releases = new Releases(state, log.isEmpty(), System::currentTimeMillis);
        parts = new Parts(new RocketMqBroker(controller), releases, EventLoop::now);
        reserve = new Reserve(this);
        report = new Report(this, settings);
        Client client = Client.forPod();
        String name = controller.getBrokerConfig().getBrokerName();
        follower = new Follower(client, log, releases, name);
        peers = new Peers(client, controller.getBrokerConfig().getBrokerClusterName(), name);
        disk = log.measure(parts.broker);
    }

    static void install(BrokerController controller) throws IOException, GeneralSecurityException {
        new ObsoleteStore(controller.getMessageStoreConfig()).resume();
        new Retention(controller, BrokerRepairs.settings(controller)).start();
    }

    private void start() throws IOException {
        StockCleaner.turnOff(config, settings);
        log.configureRaft();
        log.discountDowntime();
        readRules();
        // This adds the report's key. Later, that could break a concurrent listing of the config.
        watchDisk();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> isStopping = true));

        Processors processors = new Processors(controller);
        new SendGate(this, processors).install();
        new ConsumerGate(this, processors).install();
        processors.add(StockCleaner::onUpdate, RequestCode.UPDATE_BROKER_CONFIG);
        reserve.install();
        controller
                .getRemotingServer()
                .registerProcessor(
                        RequestCode.RETENTION,
                        new Requests(this),
                        Executors.newSingleThreadExecutor(Client::daemon));

        Background.repeat("rmq-cleaner", ROUND_MS, this::clean);
        Background.repeat("rmq-readers", IDLE_SCAN_MS, this::updateReaders);
        Background.repeat("rmq-disk", ROUND_MS, this::watchDiskAndReplication);
        Background.repeat("rmq-groups", RULES_MS, this::readRules);
        if (Version.RUNNING.isAtLeast("5.1.0")) {
            Gauges.export(this);
        }
    }

    /** The kubelet replaces the file when the values change. */
    private void readRules() throws IOException {
        String path = settings.getProperty(RULES_KEY);
        if (path != null && Files.exists(Paths.get(path.trim()))) {
            parts.groups.rules = new GroupRules(DurableFiles.readText(Paths.get(path.trim())));
        }
    }

    boolean isMaster() {
        return config.getBrokerRole() != BrokerRole.SLAVE && !isStopping;
    }

    private void updateReaders() {
        parts.activity.forgetOld();
        if (peers.update(controller.getBrokerConfig().getNamesrvAddr())) {
            parts.groups.onPeers(peers.consumerGroups());
            readersElsewhere = peers.readers();
        }
    }

    private void clean() throws IOException {
        try {
            if (isMaster() ? cleanAsMaster() : cleanAsReplica()) {
                succeededAt = EventLoop.now();
                failure = "";
            }
        } catch (IOException | RuntimeException | LinkageError e) {
            failure = Background.describe(e);
            throw e;
        }
    }

    private boolean cleanAsReplica() throws IOException {
        cleaner = null;
        parts.admission.onScanned(null);
        if (isStopping) {
            return false;
        }
        Disk own = log.measure(parts.broker);
        String master = controller.getSlaveSynchronize().getMasterAddr();
        follower.round(master, own, own.used > own.urgent(), () -> !isMaster());
        // Only the controllers prove that the master's log continues this one.
        if (follower.isLeftBehind() && log.hasEpochs && !isMaster()) {
            new ObsoleteStore(config).discard();
        }
        return true;
    }

    private boolean cleanAsMaster() throws IOException {
        for (String key : OTHER_STORE_KEYS) {
            if (Boolean.parseBoolean(settings.getProperty(key))) {
                throw new IllegalStateException(key + " hides which messages are consumed");
            }
        }
        if (readersElsewhere == null) {
            throw new IllegalStateException("no name server has responded yet");
        }
        if (cleaner == null || cleaner.epoch != log.epoch()) {
            PendingMessages pending = new PendingMessages(controller, parts.broker, parts.releases);
            transactions = pending.transactions;
            parts.admission.onScanned(null);
            scannedAt = EventLoop.now() - IDLE_SCAN_MS;
            cleaner = new Cleaner(parts, log, pending);
        }
        List<Log.Segment> wanted = wanted();
        boolean isIdle = wanted.isEmpty() && !parts.admission.isPaced();
        if (EventLoop.now() < restUntil || isIdle && EventLoop.now() - scannedAt < IDLE_SCAN_MS) {
            return false;
        }

        long cpuBefore = cpuMillis();
        try {
            cleaner.readers.elsewhere = readersElsewhere;
            cleaner.round(wanted, this::isMaster);
        } finally {
            scannedAt = EventLoop.now();
            long rest = Math.min(REST_FACTOR * (cpuMillis() - cpuBefore), 2 * IDLE_SCAN_MS);
            restUntil = scannedAt + rest - ROUND_MS;
            measure();
        }
        return true;
    }

    private static long cpuMillis() {
        return TimeUnit.NANOSECONDS.toMillis(
                ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    /** Returns the files that have expired, or whose space any broker of the group needs. */
    private List<Log.Segment> wanted() {
        Room room = measure();
        long missing = replicas.firstMissing(parts.broker.logStart(), EventLoop.now());
        long hours = Long.parseLong(settings.getProperty(HOURS_KEY).trim());
        boolean isDue = UtilAll.isItTimeToDo(config.getDeleteWhen());
        long expiry = isDue ? System.currentTimeMillis() - TimeUnit.HOURS.toMillis(hours) : 0;
        return log.oldest(
                MAX_FILES,
                file -> {
                    boolean isReplicated = file.end <= missing;
                    return room.needs(file, config.getDiskMaxUsedSpaceRatio(), isReplicated)
                            || isReplicated && file.modifiedAt < expiry;
                });
    }

    private synchronized Room measure() {
        disk = log.measure(parts.broker);
        Map<String, Disk> disks = replicas.disks(EventLoop.now());
        disks.put(POD, disk);
        Room room = new Room(POD, disks, bytesPerRound);
        parts.admission.onMeasured(room);
        return room;
    }

    private void watchDisk() {
        long end = parts.broker.logEnd();
        // The first files of a new replica are no traffic.
        long written = isMaster() && watchedEnd > 0 ? end - watchedEnd : 0;
        watchedEnd = end;
        bytesPerRound = Math.max(written, bytesPerRound - bytesPerRound / 10 - 1);
        measure();
        boolean isRejecting = isMaster() && !parts.admission.admitsNewMessage();
        reserve.update(isRejecting);
        report.publish(isRejecting);
    }

    /** Runs in a thread of its own, so that a slow or stuck scan cannot delay it. */
    private void watchDiskAndReplication() {
        watchDisk();
        pauseReplication(
                config.getBrokerRole() == BrokerRole.SLAVE
                        && !isStopping
                        && disk.mustPauseReplication(follower.latestEnd));
    }

    /**
     * RocketMQ's replicas ignore a full disk, except with DLedger, which does not take this lock.
     */
    private void pauseReplication(boolean shouldPause) {
        if (shouldPause && !isReplicationPaused) {
            Pod.AGENT.log("replication pauses, because the disk is " + disk.percent() + "% full");
            log.writeLock.lock();
        } else if (!shouldPause && isReplicationPaused) {
            log.writeLock.unlock();
        }
        isReplicationPaused = shouldPause;
    }
}
