package dev.rmq.broker.retention;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** The files of the commit log. */
interface Log {
    /** A file that is no longer written. */
    final class Segment {
        final long start;
        final long end;
        final long modifiedAt;

        Segment(long start, long end, long modifiedAt) {
            this.start = start;
            this.end = end;
            this.modifiedAt = modifiedAt;
        }
    }

    /** Changes with each election in controller mode, which can truncate the log. */
    long epoch();

    /** Returns the start of the file that is being written. */
    long lastFileStart();

    /** Returns the oldest files while they are wanted, and all their messages are in the queues. */
    List<Segment> oldest(int count, Predicate<Segment> isWanted);

    /** Waits until everything that has been written is replicated, and in its queue. */
    boolean settle();

    /** Flushes the newest files. They can hold the only copy of a message of an old file. */
    void flush() throws IOException;

    /** Deletes the first file. Returns false while it is being read. */
    boolean delete(Segment first);

    /** Returns when a message was stored, or 0 if it is deleted. */
    long storedAt(long position);

    /** Returns the topic to which a retry was first sent. */
    String origin(long position);

    /** Appends an unchanged copy of a message to its queue, and returns its size. */
    int copy(long position);

    /** Appends a message of {@code origin} to a retry topic, and returns its size. */
    int copyAsRetry(long position, String origin, String retries);
}
