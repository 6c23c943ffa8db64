package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

public class DurableEpochFileTest {
    @TempDir Path store;

    @Test
    public void theFileIsReplacedAndRocketMqReadsIt() throws Exception {
        Path file = store.resolve("epochFileCheckpoint");
        EpochFileCache cache = new EpochFileCache(file.toString());
        new DurableEpochFile(file.toString()).install(cache);
        cache.appendEntry(new EpochEntry(1, 0));
        Path first = Files.createLink(file.resolveSibling("first"), file);
        cache.appendEntry(new EpochEntry(2, 500));
        assertNotEquals(Files.size(first), Files.size(file));

        EpochFileCache restarted = new EpochFileCache(file.toString());
        restarted.initCacheFromFile();
        assertEquals(500, restarted.getEntry(2).getStartOffset());
    }

    @Test
    public void everyTruncationOfTheFileOrItsBackupIsRepaired() throws Exception {
        Path file = store.resolve("epochFileCheckpoint");
        Path backup = file.resolveSibling("epochFileCheckpoint.bak");
        DurableEpochFile epochs = new DurableEpochFile(file.toString());
        epochs.write(Arrays.asList(new EpochEntry(1, 0), new EpochEntry(12, 500)));
        byte[] whole = Files.readAllBytes(file);

        for (int length = 0; length < whole.length; length++) {
            for (Path damaged : Arrays.asList(file, backup)) {
                Files.write(damaged, Arrays.copyOf(whole, length));
                epochs.repair();
                assertArrayEquals(whole, Files.readAllBytes(damaged));
            }
        }

        Files.delete(backup);
        Files.write(file, new byte[0]);
        assertThrows(IOException.class, epochs::repair);
    }
}
