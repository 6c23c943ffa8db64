package dev.rmq.broker.replication;

import dev.rmq.agent.DurableFiles;
import dev.rmq.install.Internals;

import org.apache.rocketmq.common.utils.CheckpointFile;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.List;

/**
 * Writes the broker's epoch file and its backup atomically, and flushes them.
 *
 * <p>RocketMQ does neither, and its backup lacks the latest epoch. It reads that backup if the file
 * is damaged.
 */
final class DurableEpochFile extends CheckpointFile<EpochEntry> {
    private static final String OF_CACHE = "store.ha.autoswitch.EpochFileCache#checkpoint";

    private final Path file;
    private final Path draft;
    private final CheckpointFile<EpochEntry> reader;
    private final CheckpointFile<EpochEntry> writer;

    DurableEpochFile(String path) {
        super(path, null);
        file = Paths.get(path);
        draft = Paths.get(path + ".draft");
        reader = stock(file);
        writer = stock(draft);
    }

    /** Returns RocketMQ's own reader and writer, whose format is not public. */
    private CheckpointFile<EpochEntry> stock(Path path) {
        return Internals.read(new EpochFileCache(path.toString()), OF_CACHE);
    }

    /** Restores a damaged file or backup from the other. Must precede RocketMQ's first read. */
    void repair() throws IOException {
        List<EpochEntry> entries;
        try {
            entries = reader.read();
        } catch (NumberFormatException e) {
            // RocketMQ falls back to the backup only for other kinds of damage.
            entries = stock(Paths.get(getBackFilePath())).read();
        }
        if (entries.isEmpty() && Files.exists(file)) {
            // RocketMQ would take the store for a new one, and keep messages of a former master.
            throw new IOException(file + " is damaged, and has no backup");
        }
        write(entries);
    }

    void install(EpochFileCache cache) {
        Internals.write(cache, OF_CACHE, this);
    }

    @Override
    public List<EpochEntry> read() throws IOException {
        return reader.read();
    }

    @Override
    public synchronized void write(List<EpochEntry> entries) throws IOException {
        if (entries.isEmpty()) {
            return;
        }
        writer.write(entries);
        byte[] content = Files.readAllBytes(draft);
        Files.delete(draft);
        DurableFiles.write(file, content);
        DurableFiles.write(Paths.get(getBackFilePath()), content);
    }
}
