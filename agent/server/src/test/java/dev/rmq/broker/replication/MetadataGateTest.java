package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

public class MetadataGateTest {
    private final Queue<Runnable> copies = new ArrayDeque<>();
    private final List<String> log = new ArrayList<>();
    private final MetadataGate gate = new MetadataGate(this::copy, copies::add, log::add);
    private boolean isFailing;

    private void copy(String master) throws IOException {
        if (isFailing) {
            throw new IOException("timeout");
        }
    }

    @Test
    public void newStoreWaitsForOneCopyHoweverLongItTakes() {
        assertFalse(gate.isOpen("m", true, 0, 0));
        assertFalse(gate.isOpen("m", true, 0, 600_000));
        assertEquals(1, copies.size());
        copies.remove().run();
        assertTrue(gate.isOpen("m", true, 0, 600_001));
    }

    @Test
    public void newStoreRetriesAndLogsTheFailureOnce() {
        isFailing = true;
        for (long now = 0; now < 60_000; now += MetadataGate.RETRY_MS) {
            assertFalse(gate.isOpen("m", true, 0, now));
            copies.remove().run();
            assertFalse(gate.isOpen("m", true, 0, now + 1));
            assertTrue(copies.isEmpty());
        }
        assertEquals(
                "[cannot copy topics and offsets from m: java.io.IOException: timeout]",
                log.toString());
    }

    @Test
    public void olderStoreDoesNotWaitForSlowCopy() {
        assertFalse(gate.isOpen("m", false, 0, 0));
        assertFalse(gate.isOpen("m", false, 0, MetadataGate.REFRESH_MS - 1));
        assertTrue(gate.isOpen("m", false, 0, MetadataGate.REFRESH_MS));
    }

    @Test
    public void olderStoreTriesOncePerConnection() {
        isFailing = true;
        for (long now = 0; now <= 1000; now += 1000) {
            assertFalse(gate.isOpen("m", false, now, now));
            copies.remove().run();
            assertTrue(gate.isOpen("m", false, now, now + 1));
        }
    }

    @Test
    public void aNewStoreNeverReplicatesWithoutACopy() {
        MetadataGate incompatible =
                new MetadataGate(
                        master -> {
                            throw new NoSuchMethodError();
                        },
                        Runnable::run,
                        log::add);
        assertFalse(incompatible.isOpen("m", true, 0, 0));
        assertFalse(incompatible.isOpen("m", true, 0, 1_000_000));
        assertTrue(log.get(0).startsWith("cannot copy"));
    }

    @Test
    public void masterChangesNeedNoCopy() {
        gate.onElected();
        for (long now = 0; now < 300_000; now += 100_000) {
            gate.onDisconnected(now);
            assertTrue(gate.isOpen("m", false, now + 15_000, now + 15_000));
        }
        assertTrue(copies.isEmpty());
    }

    @Test
    public void longDisconnectionNeedsAnotherCopy() {
        gate.onElected();
        gate.onDisconnected(0);
        gate.onDisconnected(MetadataGate.STALE_MS);
        assertFalse(gate.isOpen("m", false, MetadataGate.STALE_MS, MetadataGate.STALE_MS));
        assertEquals(1, copies.size());
    }
}
