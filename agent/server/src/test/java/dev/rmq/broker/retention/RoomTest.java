package dev.rmq.broker.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.Map;

public class RoomTest {
    private static final long GIB = 1 << 30;

    /** A disk of 1,000 bytes, whose log has the positions from 5,000 to 5,600. */
    private static final Disk MASTER = new Disk(700, 1000, 5000, 5600, 50, 99);

    private static Room withReplica(long used, long size, long start, long end) {
        Map<String, Disk> disks = new HashMap<>();
        disks.put("master", MASTER);
        disks.put("replica", MASTER.ofReplica(used, size, start, end));
        return new Room("master", disks, 0);
    }

    @Test
    public void aSmallVolumeClosesItsGateEarlier() {
        long[][] percentByGibibytes = {{100, 85}, {20, 85}, {10, 85}, {5, 75}, {2, 62}};
        for (long[] row : percentByGibibytes) {
            Disk disk = new Disk(0, row[0] * GIB, 0, 0, GIB, 99);
            assertEquals(row[1], (disk.gate() + 100) * 100 / disk.size, row[0] + "Gi");
        }
    }

    @Test
    public void aReplicaLowersTheGateByItsOtherDataButNotByItsLag() {
        assertEquals(5750, withReplica(700, 1000, 4000, 4600).gate);
        assertEquals(5650, withReplica(800, 1000, 5000, 5600).gate);
        assertEquals("replica", withReplica(800, 1000, 5000, 5600).pod);
        assertEquals(5750, withReplica(1900, 2000, 5000, 5600).gate, "mostly other data");
    }

    @Test
    public void aReplicaPausesOnlyIfTheMastersLogCannotFit() {
        Disk nearlyFull = MASTER.ofReplica(980, 1000, 5000, 5880);
        assertFalse(nearlyFull.mustPauseReplication(5890));
        assertTrue(nearlyFull.mustPauseReplication(5900));
        assertTrue(MASTER.ofReplica(960, 1000, 5000, 5100).mustPauseReplication(5100));
    }
}
