package dev.rmq.controller;

import dev.rmq.agent.DurableFiles;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import io.openmessaging.storage.dledger.MemberState;
import io.openmessaging.storage.dledger.store.file.DLedgerMmapFileStore;
import io.openmessaging.storage.dledger.store.file.MmapFileList;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.nio.file.Paths;

/**
 * Makes a controller flush each Raft entry, and its term, before it acknowledges the entry.
 *
 * <p>DLedger flushes entries in the background, and never flushes the term. After a power loss, the
 * controllers could have forgotten an election, a broker's ID, or that a replica fell behind.
 */
@Since("5.0.0")
final class FlushedRaftLog extends MmapFileList {
    private static final String STORE =
            "io.openmessaging.storage.dledger.store.file.DLedgerMmapFileStore";

    private final Path term;

    /** Takes over the files and positions of the stock list. */
    private FlushedRaftLog(MmapFileList stock, Path term) {
        super(null, 0);
        this.term = term;
        Internals.copyFields(MmapFileList.class, stock, this);
    }

    /** Replaces the file list of a store, to which only its flush thread refers. */
    static void install(Thread flusher) {
        DLedgerMmapFileStore store = Internals.read(flusher, STORE + "$FlushDataService#this$0");
        MemberState member = store.getMemberState();
        Path term = Paths.get(member.dLedgerConfig.getDefaultPath(), MemberState.TERM_PERSIST_FILE);
        // Every append holds this lock.
        synchronized (member) {
            Internals.write(
                    store,
                    STORE + "#dataFileList",
                    new FlushedRaftLog(store.getDataFileList(), term));
        }
    }

    /** Recovery rebuilds the index from the entries. */
    @Override
    public long append(byte[] data, int from, int length, boolean usesBlank) {
        try {
            DurableFiles.flush(term);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long position = super.append(data, from, length, usesBlank);
        // Each call flushes one file, and an entry can begin the next one.
        flush(0);
        flush(0);
        return position;
    }
}
