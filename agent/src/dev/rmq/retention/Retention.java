package dev.rmq.retention;

import dev.rmq.agent.remoting.Client;
import dev.rmq.agent.remoting.RequestCode;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Replaces RocketMQ's cleaner, which broker.conf turns off: a broker keeps a message until it is
 * consumed, and rejects new ones when its disk is full. If this part fails, nothing is deleted.
 */
public final class Retention {
    /** The broker.conf key for how long consumed messages stay. Its presence enables this part. */
    static final String HOURS_KEY = "rmqReservedHours";

    static final String POD = String.valueOf(System.getenv("POD_NAME"));

    /** The {@code fileReservedTime} with which RocketMQ's cleaner deletes nothing. */
    private static final int NEVER_HOURS = 876_000;

    /** These keys move pending messages to stores that this part does not read. */
    private static final String[] OTHER_STORE_KEYS = {
        "enableLmq", "popConsumerKVServiceEnable", "timerRocksDBEnable", "transRocksDBEnable"
    };

    private static final long ROUND_MS = 1000;

    /** The time between two scans while no file is to be deleted. */
    private static final long IDLE_SCAN_MS = 10_000;

    /** A scan is followed by this multiple of its CPU time, which limits it to 4 % of a core. */
    private static final int REST_FACTOR = 24;

    /** The highest {@code diskMaxUsedSpaceRatio} that leaves room before sends are rejected. */
    private static final int MAX_CLEAN_PERCENT = 80;

    /** From here on, a master also deletes what a lagging replica has yet to copy. */
    private static final int URGENT_PERCENT = 83;

    /** A small disk gets room for this many rounds of traffic, even below its usual limit. */
    private static final int LEAD_ROUNDS = 20;

    private static final int MAX_FILES = 1000;

    final BrokerController controller;
    final Broker broker;
    final Releases releases;
    final Replicas replicas = new Replicas();
    final SendGate gate;

    /** Null on a replica. */
    volatile Cleaner cleaner;

    volatile Disk disk;

    /** When a round last ended without an error, on the clock of {@link #now}. */
    volatile long succeededAt = now();

    /** The error of the last round, or the empty string. */
    volatile String failure = "";

    private final MessageStoreConfig config;
    private final Properties settings;
    private final boolean isVersion5;
    private final Log log;
    private final Follower follower;
    private final Peers peers;
    private final Reserve reserve;
    private final Activity activity = new Activity();
    private volatile boolean isStopping;
    private volatile Set<String> readersElsewhere;
    private long scannedAt;
    private long restUntil;
    private volatile long bytesPerRound;
    private boolean isReplicationPaused;

    private Retention(BrokerController controller, Properties settings, boolean isVersion5)
            throws IOException, GeneralSecurityException {
        this.controller = controller;
        this.settings = settings;
        this.isVersion5 = isVersion5;
        config = controller.getMessageStoreConfig();
        broker = new RocketMqBroker(controller);
        log = new Log(controller, isVersion5);
        releases =
                new Releases(
                        Paths.get(config.getStorePathRootDir(), "rmq-releases"), log.isEmpty());
        gate = new SendGate(controller, isVersion5);
        reserve = isVersion5 ? new Reserve(controller) : null;
        Client client = Client.forPod();
        String name = controller.getBrokerConfig().getBrokerName();
        follower = new Follower(client, log, releases, name);
        peers = new Peers(client, controller.getBrokerConfig().getBrokerClusterName(), name);
        disk = Disk.measure(log.directory(), broker);
    }

    /** Installs this part in a broker that has loaded its store, if broker.conf asks for it. */
    public static void install(BrokerController controller, boolean isVersion5)
            throws IOException, GeneralSecurityException {
        Properties settings = settings(controller);
        if (settings.containsKey(HOURS_KEY)) {
            new ObsoleteStore(controller.getMessageStoreConfig()).resume();
            new Retention(controller, settings, isVersion5).start();
        }
    }

    /** Returns the running config, with the keys that RocketMQ ignores. */
    static Properties settings(BrokerController controller) {
        return Reflection.call(Reflection.call(controller, "getConfiguration"), "getAllConfigs");
    }

    private void start() {
        keepStockCleanerOff();
        log.discountDowntime();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> isStopping = true));
        controller.registerServerRPCHook(activity);
        controller
                .getRemotingServer()
                .registerProcessor(
                        RequestCode.RETENTION,
                        new Requests(this),
                        Executors.newSingleThreadExecutor(Client::daemon));
        Report report = new Report(this, settings);

        repeat("rmq-cleaner", ROUND_MS, this::clean);
        repeat("rmq-readers", IDLE_SCAN_MS, this::askPeers);
        repeat("rmq-disk", ROUND_MS, () -> watchDisk(report));
        log("the broker keeps messages until they are consumed");
        try {
            Gauges.export(this);
        } catch (LinkageError e) {
            // RocketMQ has no built-in metrics before 5.1.0.
            log("the cleaner exports no metrics on this version of RocketMQ");
        }
    }

    /** {@code broker.configSecret} and {@code mqadmin} can override the rendered keys. */
    private void keepStockCleanerOff() {
        if (config.getFileReservedTime() != NEVER_HOURS || config.isCleanFileForciblyEnable()) {
            if (config.getFileReservedTime() != NEVER_HOURS) {
                settings.setProperty(HOURS_KEY, String.valueOf(config.getFileReservedTime()));
            }
            settings.setProperty("fileReservedTime", String.valueOf(NEVER_HOURS));
            settings.setProperty("cleanFileForciblyEnable", "false");
            config.setFileReservedTime(NEVER_HOURS);
            config.setCleanFileForciblyEnable(false);
            log.reloadConfig();
        }
    }

    static void repeat(String name, long pauseMs, Callable<?> task) {
        Runnable loop =
                () -> {
                    for (String last = ""; ; ) {
                        try {
                            task.call();
                            last = "";
                        } catch (Exception | LinkageError e) {
                            if (!last.equals(describe(e))) {
                                log(name + " is waiting: " + describe(e));
                            }
                            last = describe(e);
                        }
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
                    }
                };
        Thread thread = Client.daemon(loop);
        thread.setName(name);
        thread.start();
    }

    private static String describe(Throwable failure) {
        return failure instanceof IllegalStateException ? failure.getMessage() : failure.toString();
    }

    static void log(String line) {
        System.out.println("rmq-agent: " + line);
    }

    /** Returns the monotonic clock, in milliseconds. */
    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private boolean isMaster() {
        return config.getBrokerRole() != BrokerRole.SLAVE && !isStopping;
    }

    private Void askPeers() {
        Set<String> keys = peers.readers(controller.getBrokerConfig().getNamesrvAddr());
        if (keys != null) {
            readersElsewhere = keys;
        }
        return null;
    }

    private Void clean() throws IOException {
        try {
            if (isMaster() ? cleanAsMaster() : cleanAsReplica()) {
                succeededAt = now();
                failure = "";
            }
            return null;
        } catch (IOException | RuntimeException | LinkageError e) {
            failure = describe(e);
            throw e;
        }
    }

    private boolean cleanAsReplica() throws IOException {
        cleaner = null;
        activity.readers = null;
        if (isStopping) {
            return false;
        }
        Disk own = Disk.measure(log.directory(), broker);
        String master = controller.getSlaveSynchronize().getMasterAddr();
        follower.round(master, own, own.excess(URGENT_PERCENT, 0) > 0, () -> !isMaster());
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
            Cleaner started =
                    new Cleaner(
                            controller,
                            broker,
                            log,
                            releases,
                            isVersion5 && config.isTimerWheelEnable());
            activity.readers = started.readers;
            scannedAt = now() - IDLE_SCAN_MS;
            cleaner = started;
        }
        List<Log.Segment> wanted = wanted();
        if (now() < restUntil || wanted.isEmpty() && now() - scannedAt < IDLE_SCAN_MS) {
            return false;
        }

        long cpuBefore = cpuMillis();
        try {
            cleaner.readers.elsewhere = readersElsewhere;
            cleaner.round(wanted, this::isMaster);
        } finally {
            scannedAt = now();
            long rest = Math.min(REST_FACTOR * (cpuMillis() - cpuBefore), 2 * IDLE_SCAN_MS);
            restUntil = scannedAt + rest - ROUND_MS;
        }
        return true;
    }

    private static long cpuMillis() {
        return TimeUnit.NANOSECONDS.toMillis(
                ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    /** Returns the files that have expired, or whose space any broker of the group needs. */
    private List<Log.Segment> wanted() {
        Disk own = Disk.measure(log.directory(), broker);
        Map<String, Disk> disks = replicas.disks(now());
        disks.put(POD, own);
        int percent = Math.min(config.getDiskMaxUsedSpaceRatio(), MAX_CLEAN_PERCENT);
        long missing = replicas.firstMissing(own.logStart, now());

        long hours = Long.parseLong(settings.getProperty(HOURS_KEY).trim());
        boolean isDue = UtilAll.isItTimeToDo(config.getDeleteWhen());
        long expiry = isDue ? System.currentTimeMillis() - TimeUnit.HOURS.toMillis(hours) : 0;
        return log.oldest(
                MAX_FILES,
                file -> {
                    boolean isReplicated = file.end <= missing;
                    long lead = (isReplicated ? LEAD_ROUNDS : LEAD_ROUNDS / 4) * bytesPerRound;
                    for (Disk member : disks.values()) {
                        if (member.excess(isReplicated ? percent : URGENT_PERCENT, file.start) > 0
                                || member.excess(Disk.FULL_PERCENT, file.start) + lead > 0) {
                            return true;
                        }
                    }
                    return isReplicated && file.file.lastModified() < expiry;
                });
    }

    /** Runs in a thread of its own, so that a slow or stuck scan cannot delay it. */
    private Void watchDisk(Report report) {
        keepStockCleanerOff();
        long previousEnd = disk.logEnd;
        disk = Disk.measure(log.directory(), broker);
        // The first files of a new replica are no traffic.
        long written = isMaster() ? disk.logEnd - previousEnd : 0;
        bytesPerRound = Math.max(written, bytesPerRound - bytesPerRound / 10 - 1);
        String reason = rejection(POD, disk);
        for (Map.Entry<String, Disk> replica : replicas.disks(now()).entrySet()) {
            // Other data on one replica's disk must not stop the group.
            if (reason.isEmpty() && !replica.getValue().isMostlyOtherData()) {
                reason = rejection(replica.getKey(), replica.getValue());
            }
        }
        gate.update(isMaster() ? reason : "");
        if (reserve != null) {
            reserve.update(!gate.reason.isEmpty(), disk);
        }
        pauseReplication(
                config.getBrokerRole() == BrokerRole.SLAVE
                        && !isStopping
                        && disk.percent() >= Disk.LAST_PERCENT);
        report.publish();
        return null;
    }

    /**
     * RocketMQ's replicas ignore a full disk, except with DLedger, which does not take this lock.
     */
    private void pauseReplication(boolean shouldPause) {
        if (shouldPause && !isReplicationPaused) {
            log("replication pauses, because the disk is " + disk.percent() + "% full");
            log.writeLock.lock();
        } else if (!shouldPause && isReplicationPaused) {
            log.writeLock.unlock();
        }
        isReplicationPaused = shouldPause;
    }

    private String rejection(String pod, Disk member) {
        if (member.percent() < Disk.FULL_PERCENT) {
            return "";
        }
        Cleaner current = cleaner;
        Hold oldest = current == null || current.holds.isEmpty() ? null : current.holds.get(0);
        String cause;
        if (member.isMostlyOtherData()) {
            cause = "mostly with other data than messages. Free space, or expand the volume.";
        } else if (!failure.isEmpty()) {
            cause = "and no file can be deleted: " + failure + ".";
        } else if (oldest != null && oldest.position < log.lastFileStart()) {
            cause = "and holds " + oldest + ".";
        } else {
            cause = "with messages that are about to be deleted.";
        }
        return "The disk of "
                + pod
                + " is "
                + member.percent()
                + "% full, "
                + cause
                + " Run `rmq status` for the next step.";
    }
}
