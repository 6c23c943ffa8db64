package dev.rmq.broker.replication;

import dev.rmq.install.Internals;

import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.io.AbstractHAReader;
import org.apache.rocketmq.store.ha.io.HAWriter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.function.BooleanSupplier;

/**
 * With {@code SYNC_FLUSH}, makes a replica flush its log before it reports the offset to the
 * master.
 *
 * <p>RocketMQ reports after each block, from memory. A flush per block would be slower than the
 * blocks arrive, so all blocks that have arrived share one flush and one report.
 */
final class ReplicaReports extends HAWriter {
    /** Limits the delay of a report while the replica catches up. */
    private static final long MAX_DELAY_NANOS = 50_000_000;

    private static final String WRITER = "store.ha.autoswitch.AutoSwitchHAClient#haWriter";
    private static final String READER = "store.ha.autoswitch.AutoSwitchHAClient#haReader";

    private final DefaultMessageStore store;
    private final BooleanSupplier mayConfirm;
    private HAWriter stock;

    /** The report that waits for the end of the present read, or null. The client reuses it. */
    private ByteBuffer deferred;

    private boolean isReading;
    private long deferrableUntil;

    /**
     * Creates the writer.
     *
     * @param mayConfirm precedes each report; false closes the connection instead
     */
    ReplicaReports(DefaultMessageStore store, BooleanSupplier mayConfirm) {
        this.store = store;
        this.mayConfirm = mayConfirm;
    }

    /** The client creates another reader and writer for each new master. */
    void install(AutoSwitchHAClient client) {
        HAWriter current = Internals.read(client, WRITER);
        if (current != this) {
            stock = current;
            Internals.write(client, WRITER, this);
            Internals.write(client, READER, new Reader(Internals.read(client, READER)));
        }
    }

    @Override
    public boolean write(SocketChannel channel, ByteBuffer header) throws IOException {
        if (header.remaining() != AutoSwitchHAClient.TRANSFER_HEADER_SIZE) {
            return stock.write(channel, header);
        }
        if (isReading && store.isSyncDiskFlush() && System.nanoTime() - deferrableUntil < 0) {
            deferred = header;
            return true;
        }

        deferred = null;
        boolean isSent =
                mayConfirm.getAsBoolean()
                        && flush(header.getLong(Integer.BYTES))
                        && stock.write(channel, header);
        deferrableUntil = System.nanoTime() + MAX_DELAY_NANOS;
        return isSent;
    }

    /** Each call flushes one file. RocketMQ only logs a failure, and makes no progress. */
    private boolean flush(long offset) {
        CommitLog log = store.getCommitLog();
        for (int failures = 0; store.isSyncDiskFlush() && failures < 3; ) {
            long before = log.getFlushedWhere();
            if (before >= offset || log.flush() >= offset) {
                return true;
            }
            failures += log.getFlushedWhere() > before ? 0 : 1;
        }
        return !store.isSyncDiskFlush();
    }

    private final class Reader extends AbstractHAReader {
        private final AbstractHAReader stockReader;

        Reader(AbstractHAReader stockReader) {
            this.stockReader = stockReader;
        }

        @Override
        public boolean read(SocketChannel channel, ByteBuffer buffer) {
            deferred = null;
            deferrableUntil = System.nanoTime() + MAX_DELAY_NANOS;
            isReading = true;
            try {
                boolean isOpen = stockReader.read(channel, buffer);
                isReading = false;
                return isOpen && (deferred == null || write(channel, deferred));
            } catch (IOException e) {
                return false;
            } finally {
                isReading = false;
            }
        }

        @Override
        protected boolean processReadResult(ByteBuffer buffer) {
            throw new UnsupportedOperationException();
        }
    }
}
