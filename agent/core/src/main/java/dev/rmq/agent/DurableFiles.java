package dev.rmq.agent;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;

/** Reads and writes the small files of a store, which must survive a power loss. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Returns no bytes if the file does not exist. */
    public static byte[] read(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    public static String readText(Path file) throws IOException {
        return new String(read(file), StandardCharsets.UTF_8);
    }

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces a file, so that a power loss leaves its old or its new content. */
    public static void write(Path file, byte[] content) throws IOException {
        Path temporary = Files.write(Paths.get(file + ".next"), content);
        force(temporary);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        force(file.toAbsolutePath().getParent());
    }

    /** Flushes a file that RocketMQ has written, if it exists, and its directory. */
    public static void flush(Path file) throws IOException {
        if (Files.exists(file)) {
            force(file);
            force(file.toAbsolutePath().getParent());
        }
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
