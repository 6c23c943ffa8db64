package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.install.Internals;

import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Random elections, writes and partial copies. A replica's log must be a prefix of the master's.
 */
public final class EpochHistoryTest {
    private static final int SEEDS = 2000;

    /** Takes the steps of {@code AutoSwitchHAService}, its client and its connection. */
    private static final class Broker {
        final List<Integer> log = new ArrayList<>();
        final EpochFileCache epochs;

        Broker(boolean isStock) throws ReflectiveOperationException {
            epochs = isStock ? new EpochFileCache() : new EpochHistory("unused", log::size);
            Internals.write(epochs, "store.ha.autoswitch.EpochFileCache#checkpoint", null);
        }

        EpochFileCache history() {
            EpochFileCache copy = new EpochFileCache();
            copy.initCacheFromEntries(epochs.getAllEntries());
            copy.setLastEpochEntryEndOffset(log.size());
            return copy;
        }

        /** Returns false if the two have no epoch in common, which stops replication. */
        boolean follow(Broker master, int messages) {
            if (epochs.getEntrySize() > 0) {
                int common = (int) history().findConsistentPoint(master.history());
                if (common < 0) {
                    return false;
                }
                log.subList(Math.min(common, log.size()), log.size()).clear();
            }
            EpochEntry sent = master.epochs.findEpochEntryByOffset(log.size());
            epochs.appendEntry(new EpochEntry(sent.getEpoch(), sent.getStartOffset()));
            for (int i = 0; i < messages && log.size() < master.log.size(); i++) {
                while (sent.getEndOffset() <= log.size()) {
                    sent = master.epochs.nextEntry(sent.getEpoch());
                    epochs.appendEntry(new EpochEntry(sent.getEpoch(), sent.getStartOffset()));
                }
                log.add(master.log.get(log.size()));
            }
            return true;
        }
    }

    private static boolean diverges(int seed, boolean isStock) {
        Random random = new Random(seed);
        List<Broker> brokers = new ArrayList<>();
        try {
            while (brokers.size() < 3) {
                brokers.add(new Broker(isStock));
            }
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
        Broker master = null;
        for (int step = 1; step < 80; step++) {
            Broker broker = brokers.get(random.nextInt(brokers.size()));
            if (master == null || random.nextInt(4) == 0) {
                master = broker;
                master.epochs.appendEntry(new EpochEntry(step, master.log.size()));
            } else if (broker == master) {
                master.log.add(step);
            } else if (broker.follow(master, random.nextInt(6))
                    && !isPrefix(broker.log, master.log)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isPrefix(List<Integer> part, List<Integer> whole) {
        return part.size() <= whole.size() && part.equals(whole.subList(0, part.size()));
    }

    @Test
    public void noReplicaKeepsAMessageThatTheMasterLacks() {
        assertEquals(
                -1,
                IntStream.range(0, SEEDS).filter(seed -> diverges(seed, false)).max().orElse(-1));
        assertTrue(IntStream.range(0, SEEDS).anyMatch(seed -> diverges(seed, true)));
    }

    @Test
    public void anEmptyLogFollowsAMasterWithOtherEpochs() throws ReflectiveOperationException {
        Broker replica = new Broker(false);
        replica.epochs.appendEntry(new EpochEntry(2, 0));
        Broker master = new Broker(false);
        master.epochs.appendEntry(new EpochEntry(3, 0));
        master.log.add(1);

        assertTrue(replica.follow(master, 1));
        assertEquals(master.log, replica.log);
        assertEquals(3, replica.epochs.lastEpoch());
    }
}
