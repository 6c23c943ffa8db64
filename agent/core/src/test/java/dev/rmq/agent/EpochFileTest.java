package dev.rmq.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The backup of the epoch file. */
public class EpochFileTest {
    @TempDir Path store;

    @Test
    public void restoresTheFileOnlyWhenAnEpochMovesItsStartForward() throws IOException {
        Path path = store.resolve("epochFileCheckpoint");
        EpochFile file = new EpochFile(store);
        assertFalse(file.check());
        for (String text :
                new String[] {"1\n77\n1-0\n", "2\n78\n1-0\n4-700\n", "", "2\n78\n1-0\n4-"}) {
            Files.write(path, text.getBytes(UTF_8));
            assertFalse(file.check(), text);
        }
        assertEquals(4, file.lastEpoch);
        Files.write(path, "2\n79\n1-0\n4-900\n".getBytes(UTF_8));
        assertTrue(file.check());
        assertEquals("2\n78\n1-0\n4-700\n", new String(Files.readAllBytes(path), UTF_8));
        assertFalse(file.check());
    }

    @Test
    public void neverRestoresATruncatedBackup() throws IOException {
        String whole = "2\n78\n1-0\n4-700\n";
        Path root = store;
        Files.write(root.resolve("epochFileCheckpoint"), whole.getBytes(UTF_8));
        for (int length = 0; length < whole.length(); length++) {
            Files.write(root.resolve("beginnings"), whole.substring(0, length).getBytes(UTF_8));
            assertFalse(new EpochFile(root).check());
            assertEquals(whole, new String(Files.readAllBytes(root.resolve("beginnings")), UTF_8));
        }
    }
}
