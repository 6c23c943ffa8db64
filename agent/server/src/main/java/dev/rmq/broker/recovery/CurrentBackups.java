package dev.rmq.broker.recovery;

import dev.rmq.agent.Background;
import dev.rmq.agent.DurableFiles;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.ConfigManager;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.FileTime;

/**
 * Keeps the backups of the topics and consumer groups current. RocketMQ's are one write old, so a
 * damaged file would cost the newest topic or group, and end that group's hold on the log.
 */
final class CurrentBackups {
    private static final long PAUSE_MS = 3000;

    private final ConfigManager manager;
    private final Path file;
    private final Path backup;
    private FileTime copiedVersion;

    CurrentBackups(ConfigManager manager) {
        this.manager = manager;
        file = Paths.get(manager.configFilePath());
        backup = Paths.get(file + ".bak");
        // RocketMQ does not restore a damaged file from the backup that it has loaded instead.
        if (Files.exists(backup)) {
            manager.persist();
        }
    }

    static void install(BrokerController broker) {
        CurrentBackups topics = new CurrentBackups(broker.getTopicConfigManager());
        CurrentBackups groups = new CurrentBackups(broker.getSubscriptionGroupManager());
        Background.repeat("rmq-topic-backup", PAUSE_MS, topics::update);
        Background.repeat("rmq-group-backup", PAUSE_MS, groups::update);
    }

    /** It does not copy the file, which a full disk may have cut short. RocksDB has no file. */
    void update() throws IOException {
        synchronized (manager) {
            FileTime version = Files.exists(file) ? Files.getLastModifiedTime(file) : null;
            if (version != null && !version.equals(copiedVersion)) {
                DurableFiles.write(backup, manager.encode(true));
                DurableFiles.flush(file);
                copiedVersion = version;
            }
        }
    }
}
