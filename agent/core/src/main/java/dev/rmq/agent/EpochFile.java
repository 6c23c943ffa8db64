package dev.rmq.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a backup of the broker's epoch file, and restores it when the broker corrupts it.
 *
 * <p>After all brokers and controllers stop at once, the old master can return with its old epoch.
 * It then records a new start offset for that epoch, so replicas find no common truncation point
 * and stop replicating.
 */
final class EpochFile {
    /** Without its line break, an entry can be truncated. */
    private static final Pattern LAST_ENTRY = Pattern.compile("\n(\\d{1,18})-(\\d{1,18})\n\\z");

    /** The last epoch in the file, or 0. */
    long lastEpoch;

    private final Path file;
    private final Path backup;

    EpochFile(Path store) {
        file = store.resolve("epochFileCheckpoint");
        backup = store.resolve("beginnings");
    }

    /** Returns true if it restored the file. */
    boolean check() throws IOException {
        byte[] current = DurableFiles.read(file);
        byte[] saved = DurableFiles.read(backup);
        Matcher now = LAST_ENTRY.matcher(new String(current, StandardCharsets.UTF_8));
        Matcher before = LAST_ENTRY.matcher(new String(saved, StandardCharsets.UTF_8));
        if (!now.find()) {
            return false;
        }
        lastEpoch = Long.parseLong(now.group(1));
        if (before.find()
                && before.group(1).equals(now.group(1))
                && Long.parseLong(before.group(2)) < Long.parseLong(now.group(2))) {
            DurableFiles.write(file, saved);
            return true;
        }
        if (!Arrays.equals(current, saved)) {
            DurableFiles.write(backup, current);
        }
        return false;
    }
}
