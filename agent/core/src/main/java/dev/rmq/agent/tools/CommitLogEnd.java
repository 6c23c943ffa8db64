package dev.rmq.agent.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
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
    private static final int STORE_HOST_IS_IPV6 = 1 << 5;

    /** The positions of fields in a record. Each IPv6 address moves later ones by 12 bytes. */
    private static final int MAGIC = 4;

    private static final int QUEUE_ID = 12;
    private static final int QUEUE_OFFSET = 20;
    private static final int PHYSICAL_OFFSET = 28;
    private static final int SYSTEM_FLAGS = 36;
    private static final int STORE_TIME = 56;
    private static final int BODY_LENGTH = 84;
    private static final int HEADER_BYTES = STORE_TIME + 12 + Long.BYTES;

    /** The offset after the last record, or 0 if there is none. */
    long offset;

    /** The offset of that record. */
    long position;

    /** The start of that record, with its checksum, its offsets and its timestamps. */
    final byte[] header = new byte[HEADER_BYTES];

    /** When the master stored that record, in Unix milliseconds. */
    long storeTime;

    /** True if a file starts with data that is not a record. */
    boolean isDamaged;

    private Path lastFile;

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
            lastFile = files.get(start);
            scan(lastFile, start);
            if (offset > 0) {
                return;
            }
        }
    }

    /** Returns the request for the consume queue entry of the last record. */
    Request queueEntryRequest() throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(header);
        return new Request(RequestCode.QUERY_CONSUME_QUEUE)
                .with("topic", topic())
                .with("queueId", fields.getInt(QUEUE_ID))
                .with("index", fields.getLong(QUEUE_OFFSET))
                .with("count", 1);
    }

    /** Returns the request for the record at the offset of the last one. */
    Request recordRequest() throws IOException {
        return new Request(RequestCode.VIEW_MESSAGE_BY_ID)
                .with("topic", topic())
                .with("offset", position);
    }

    private String topic() throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(header);
        int ipv6Flags = fields.getInt(SYSTEM_FLAGS) & (BORN_HOST_IS_IPV6 | STORE_HOST_IS_IPV6);
        try (RandomAccessFile file = new RandomAccessFile(lastFile.toFile(), "r")) {
            long start = position - Long.parseLong(lastFile.getFileName().toString());
            file.seek(start + BODY_LENGTH + 12 * Integer.bitCount(ipv6Flags));
            file.skipBytes(file.readInt());
            boolean isLong = fields.getInt(MAGIC) == MAGIC_V2;
            byte[] topic = new byte[isLong ? file.readUnsignedShort() : file.readUnsignedByte()];
            file.readFully(topic);
            return new String(topic, UTF_8);
        }
    }

    private void scan(Path file, long start) throws IOException {
        long end = start + Files.size(file);
        isDamaged |= end > start && end < start + HEADER_BYTES;
        ByteBuffer next = ByteBuffer.allocate(HEADER_BYTES);
        try (DataInputStream input =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
            for (long at = start; at + HEADER_BYTES <= end; at = offset) {
                input.readFully(next.array());
                int size = next.getInt(0);
                int magic = next.getInt(MAGIC);
                if (magic != MAGIC_V1 && magic != MAGIC_V2
                        || next.getLong(PHYSICAL_OFFSET) != at
                        || size < HEADER_BYTES
                        || at + size > end) {
                    isDamaged |= at == start && (size != 0 || magic != 0);
                    return;
                }
                if (input.skipBytes(size - HEADER_BYTES) != size - HEADER_BYTES) {
                    throw new EOFException(file + " has become shorter");
                }

                boolean isIpv6 = (next.getInt(SYSTEM_FLAGS) & BORN_HOST_IS_IPV6) != 0;
                storeTime = next.getLong(isIpv6 ? STORE_TIME + 12 : STORE_TIME);
                System.arraycopy(next.array(), 0, header, 0, HEADER_BYTES);
                position = at;
                offset = at + size;
            }
        }
    }
}
