package dev.rmq.broker.recovery;

import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;

/**
 * Flushes the store after an unclean stop. Recovery counts what a killed broker left in the page
 * cache as flushed, so a later power loss would leave gaps in the consume queues.
 */
@Since("5.0.0")
public final class RecoveredFiles {
    private RecoveredFiles() {}

    static void install(BrokerController broker) throws IOException {
        flushAfterKill(broker.getMessageStoreConfig().getStorePathRootDir());
    }

    /** Does nothing after a clean stop. */
    public static void flushAfterKill(String storeRoot) throws IOException {
        if (Files.exists(AbortFile.in(storeRoot))) {
            flush(new File(storeRoot));
        }
    }

    private static void flush(File file) throws IOException {
        File[] children = file.listFiles();
        if (children != null) {
            for (File child : children) {
                flush(child);
            }
            return;
        }

        // Closing a file releases the locks that this process holds on it.
        if (file.isFile() && !file.getName().equalsIgnoreCase("lock")) {
            try (FileChannel channel = FileChannel.open(file.toPath())) {
                channel.force(false);
            } catch (NoSuchFileException | AccessDeniedException e) {
                // RocksDB has just deleted the file, or it is not the broker's.
            }
        }
    }
}
