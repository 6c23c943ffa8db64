package dev.rmq.broker.tuning;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;

import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.util.LibC;

/**
 * Makes each flush of the log cheap, by preparing the pages that the next messages will fill.
 *
 * <p>A log file is sparse, so every flush would also allocate blocks. In addition, readahead maps
 * the file in large folios, which Linux writes whole. This class only advises the kernel, and so
 * cannot change a message. Linux before 5.14 ignores it.
 */
@Since("5.0.0")
final class PreparedLog implements CommitLogDispatcher {
    private static final int MADV_POPULATE_WRITE = 23;

    /** A multiple of every page size. The next flush also writes these bytes. */
    static final int STEP = 256 * 1024;

    static final int LEAD = 4 * STEP;

    private final LibC libc;
    private final MappedFileQueue files;

    /** The log offset at which the prepared pages end. */
    private long end;

    PreparedLog(LibC libc, MappedFileQueue files) {
        this.libc = libc;
        this.files = files;
    }

    /** DLedger has its own files, and does not flush each message. */
    static void install(BrokerController broker) {
        MessageStore store = broker.getMessageStore();
        if (store.isSyncDiskFlush() && !store.getMessageStoreConfig().isEnableDLegerCommitLog()) {
            MappedFileQueue files = store.getCommitLog().getMappedFileQueue();
            store.getDispatcherList().add(new PreparedLog(LibC.INSTANCE, files));
        }
    }

    @Override
    public void dispatch(DispatchRequest message) {
        if (message.getCommitLogOffset() + LEAD < end) {
            return;
        }
        MappedFile file = files.getLastMappedFile();
        if (file == null || !file.hold()) {
            return;
        }
        try {
            long from =
                    Math.max(end - file.getFileFromOffset(), file.getWrotePosition() / STEP * STEP);
            long length = Math.min(STEP, file.getFileSize() - from);
            if (length > 0) {
                Pointer pages =
                        Native.getDirectBufferPointer(file.getMappedByteBuffer()).share(from);
                libc.madvise(pages, new NativeLong(length), LibC.MADV_RANDOM);
                libc.madvise(pages, new NativeLong(length), MADV_POPULATE_WRITE);
                // Consumers of old messages need readahead.
                libc.madvise(pages, new NativeLong(length), LibC.MADV_NORMAL);
                end = file.getFileFromOffset() + from + length;
            }
        } finally {
            file.release();
        }
    }
}
