package dev.rmq.store;

import dev.rmq.agent.DurableFiles;

import org.apache.rocketmq.common.utils.CheckpointFile;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;

import java.io.IOException;
import java.lang.reflect.Field;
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
    private final Path file;
    private final Path draft;
    private final CheckpointFile<EpochEntry> reader;
    private final CheckpointFile<EpochEntry> writer;
    private final Field ofCache = ReplicationGuard.field(EpochFileCache.class, "checkpoint");

    DurableEpochFile(String path) throws ReflectiveOperationException {
        super(path, null);
        file = Paths.get(path);
        draft = Paths.get(path + ".draft");
        reader = stock(file);
        writer = stock(draft);
    }

    /** Returns RocketMQ's own reader and writer, whose format is not public. */
    @SuppressWarnings("unchecked")
    private CheckpointFile<EpochEntry> stock(Path path) throws IllegalAccessException {
        return (CheckpointFile<EpochEntry>) ofCache.get(new EpochFileCache(path.toString()));
    }

    /** Restores a damaged file or backup from the other. Must precede RocketMQ's first read. */
    void repair() throws IOException, IllegalAccessException {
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

    void install(EpochFileCache cache) throws IllegalAccessException {
        ofCache.set(cache, this);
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
