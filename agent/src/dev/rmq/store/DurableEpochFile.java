package dev.rmq.store;

import org.apache.rocketmq.common.utils.CheckpointFile;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Writes the broker's epoch file atomically, and flushes it.
 *
 * <p>RocketMQ does neither. A power loss can leave the file empty, and the broker then exits at
 * every start.
 */
final class DurableEpochFile extends CheckpointFile<EpochEntry> {
    private final Path file;
    private final Path temporary;
    private final CheckpointFile<EpochEntry> reader;
    private final CheckpointFile<EpochEntry> writer;
    private final Field ofCache = ReplicationGuard.field(EpochFileCache.class, "checkpoint");

    DurableEpochFile(String path) throws ReflectiveOperationException {
        super(path, null);
        file = Paths.get(path).toAbsolutePath();
        temporary = Paths.get(file + ".next");
        reader = stock(file);
        writer = stock(temporary);
    }

    /** Returns RocketMQ's own reader and writer, whose format is not public. */
    @SuppressWarnings("unchecked")
    private CheckpointFile<EpochEntry> stock(Path path) throws IllegalAccessException {
        return (CheckpointFile<EpochEntry>) ofCache.get(new EpochFileCache(path.toString()));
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
        replace(file, temporary);
    }

    /** Moves a file into place, so that a power loss leaves its old or its new content. */
    static void replace(Path file, Path temporary) throws IOException {
        flush(temporary);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        flush(file.getParent());
    }

    private static void flush(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
