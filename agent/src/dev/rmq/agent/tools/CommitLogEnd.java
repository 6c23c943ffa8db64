package dev.rmq.agent.tools;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;

/** The last record of a commit log. RocketMQ preallocates files, so their sizes say nothing. */
final class CommitLogEnd {
    private static final int MAGIC_V1 = 0xDAA320A7;
    private static final int MAGIC_V2 = 0xDAA320AB;
    private static final int BORN_HOST_IS_IPV6 = 1 << 4;

    /** The positions of fields in a record. An IPv6 address moves the store time by 12 bytes. */
    private static final int MAGIC = 4;

    private static final int PHYSICAL_OFFSET = 28;
    private static final int SYSTEM_FLAGS = 36;
    private static final int STORE_TIME = 56;
    private static final int HEADER_BYTES = STORE_TIME + 12 + Long.BYTES;

    /** The offset after the last record, or 0 if there is none. */
    long offset;

    /** When the master stored that record, in Unix milliseconds. */
    long storeTime;

    /** True if a file starts with data that is not a record. */
    boolean isDamaged;

    CommitLogEnd(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return;
        }
        TreeMap<Long, Path> files = new TreeMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path file : entries) {
                String name = file.getFileName().toString();
                if (name.matches("00\\d{18}")) {
                    files.put(Long.parseLong(name), file);
                }
            }
        }
        for (long start : files.descendingKeySet()) {
            scan(files.get(start), start);
            if (offset > 0) {
                return;
            }
        }
    }

    private void scan(Path file, long start) throws IOException {
        long end = start + Files.size(file);
        isDamaged |= end > start && end < start + HEADER_BYTES;
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        try (DataInputStream input =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
            for (long position = start; position + HEADER_BYTES <= end; position = offset) {
                input.readFully(header.array());
                int size = header.getInt(0);
                int magic = header.getInt(MAGIC);
                if (magic != MAGIC_V1 && magic != MAGIC_V2
                        || header.getLong(PHYSICAL_OFFSET) != position
                        || size < HEADER_BYTES
                        || position + size > end) {
                    isDamaged |= position == start && (size != 0 || magic != 0);
                    return;
                }
                if (input.skipBytes(size - HEADER_BYTES) != size - HEADER_BYTES) {
                    throw new EOFException(file + " has become shorter");
                }

                boolean isIpv6 = (header.getInt(SYSTEM_FLAGS) & BORN_HOST_IS_IPV6) != 0;
                storeTime = header.getLong(isIpv6 ? STORE_TIME + 12 : STORE_TIME);
                offset = position + size;
            }
        }
    }
}
