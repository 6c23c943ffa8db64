package dev.rmq.broker.recovery;

import dev.rmq.agent.Pod;
import dev.rmq.install.Version;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;

/**
 * Erases the commit log's last message if its end was never written.
 *
 * <p>A replica receives its log in blocks that can end inside a message. RocketMQ's recovery checks
 * only the body, so it would keep a message without its last properties, and replicate from its
 * end. Such a message is lost, and a timer message would block all later ones.
 *
 * <p>The format is that of RocketMQ's {@code MessageExtEncoder}.
 */
final class TornMessage {
    private static final int MAGIC = 0xdaa320a7;

    /** Marks a message whose topic length takes two bytes. */
    private static final int LONG_TOPIC_MAGIC = 0xdaa320ab;

    private static final int FLAGS_AT = 36;

    /** With two IPv4 hosts. Each flag for an IPv6 host adds 12 bytes. */
    private static final int BODY_LENGTH_AT = 84;

    private static final int IPV6_FLAGS = 0x30;

    private TornMessage() {}

    static void install(Properties config) throws IOException {
        check(config, Version.RUNNING.isAtLeast("5.2.0"));
    }

    /**
     * Without a final separator, a whole message can end with a property's zero byte. Only a
     * replica may erase it then, because it copies the message again.
     */
    static void check(Properties config, boolean hasFinalSeparator) throws IOException {
        String root = config.getProperty("storePathRootDir");
        // A master that stopped cleanly has finished its last message.
        boolean checksMaster = hasFinalSeparator && new File(root, "abort").exists();
        if (!checksMaster && !"SLAVE".equals(config.getProperty("brokerRole"))) {
            return;
        }
        List<File> files = new ArrayList<>();
        for (String path :
                config.getProperty("storePathCommitLog", root + "/commitlog").split(",")) {
            File[] found =
                    new File(path.trim()).listFiles(file -> file.getName().matches("\\d{20}"));
            files.addAll(found == null ? Collections.emptyList() : Arrays.asList(found));
        }
        files.sort(Comparator.comparing(File::getName).reversed());
        for (File file : files) {
            if (checkLastMessage(file)) {
                return;
            }
        }
    }

    /** Returns false if the file has no message. RocketMQ allocates files in advance. */
    private static boolean checkLastMessage(File file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(
                        file.toPath(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer log = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            int start = 0;
            int end = 0;
            while (isMessage(log, end)) {
                start = end;
                end += log.getInt(start);
            }
            if (end > 0 && isTorn(log, start, end)) {
                channel.write(ByteBuffer.allocate(end - start), start);
                channel.force(false);
                Pod.AGENT.log("erased an incomplete message at " + start + " in " + file);
            }
            return end > 0;
        }
    }

    private static boolean isMessage(ByteBuffer log, int at) {
        int rest = log.limit() - at;
        return rest > BODY_LENGTH_AT
                && (log.getInt(at + 4) == MAGIC || log.getInt(at + 4) == LONG_TOPIC_MAGIC)
                && log.getInt(at) > BODY_LENGTH_AT
                && log.getInt(at) <= rest;
    }

    /** A message ends with its properties, or else with its topic and their length of 0. */
    private static boolean isTorn(ByteBuffer log, int start, int end) {
        if (log.get(end - 1) != 0) {
            return false;
        }
        int hosts = Integer.bitCount(log.getInt(start + FLAGS_AT) & IPV6_FLAGS);
        long at = start + BODY_LENGTH_AT + 12L * hosts;
        at += at + 4 < end ? 4L + Integer.toUnsignedLong(log.getInt((int) at)) : end;
        if (at + 2 >= end) {
            return true;
        }
        boolean isLong = log.getInt(start + 4) == LONG_TOPIC_MAGIC;
        at += isLong ? 2 + log.getChar((int) at) : 1 + Byte.toUnsignedInt(log.get((int) at));
        return at + 2 != end || log.get(end - 3) == 0;
    }
}
