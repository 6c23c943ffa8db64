package dev.rmq.broker.retention;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.Pod;

import org.apache.rocketmq.store.config.MessageStoreConfig;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;

/**
 * Empties the store of a replica whose whole log the master has deleted. RocketMQ cannot replicate
 * across that gap. The broker then restarts as it would on a new volume.
 */
final class ObsoleteStore {
    /** RocketMQ's files and the agent's. A volume can also hold others, such as a second tier. */
    private static final String NAMES =
            "(abort|beginnings|brokerIdentity|checkpoint|epochFileCheckpoint|rmq-(?!obsolete)).*"
                    + "|commitlog|compaction|config|(batch)?consumequeue|index|timer(log|wheel)";

    private final MessageStoreConfig config;
    private final Path marker;

    ObsoleteStore(MessageStoreConfig config) {
        this.config = config;
        marker = Paths.get(config.getStorePathRootDir(), "rmq-obsolete");
    }

    /** Finishes a deletion that was interrupted. */
    void resume() throws IOException {
        if (Files.exists(marker)) {
            discard();
        }
    }

    /** Does not return, unless it fails. */
    void discard() throws IOException {
        Pod.AGENT.log("the master has deleted this replica's whole log; restarting with no store");
        DurableFiles.write(marker, new byte[0]);
        for (String directory : config.getStorePathCommitLog().split(",")) {
            delete(new File(directory.trim()));
        }
        for (File file : marker.toFile().getParentFile().listFiles()) {
            if (file.getName().matches(NAMES)) {
                delete(file);
            }
        }
        DurableFiles.flush(marker);
        Files.delete(marker);
        Runtime.getRuntime().halt(1);
    }

    /** An emptied directory can stay: it may be a mount point, or the broker may write to it. */
    private static void delete(File file) throws IOException {
        File[] children = file.listFiles();
        if (children == null) {
            Files.deleteIfExists(file.toPath());
            return;
        }
        for (File child : children) {
            delete(child);
        }
        file.delete();
    }
}
