package dev.rmq.agent.tools;

import dev.rmq.agent.DurableFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files of a broker's store that tie it to the controllers' state. */
final class BrokerStore {
    /**
     * One entry, no checksum, and epoch 0 from offset 0.
     *
     * <p>The first election assigns epoch 1, and the master replaces any entry with that number.
     * Without an entry for the older messages, a replica whose first copy is interrupted joins the
     * SyncStateSet without them.
     */
    private static final String FIRST_EPOCH = "1\n0\n0-0\n";

    private static final Pattern LAST_EPOCH = Pattern.compile("\n(\\d+)-\\d+\\s*$");

    private final Path root;
    private final Path epochs;
    private final Path identity;
    private final Path pendingIdentity;
    private final Path marker;
    private CommitLogEnd end;

    BrokerStore(Properties config) {
        root = Paths.get(config.getProperty("storePathRootDir"));
        epochs = path(config, "storePathEpochFile", "epochFileCheckpoint");
        identity = path(config, "storePathBrokerIdentity", "brokerIdentity");
        pendingIdentity = Paths.get(identity + "-temp");
        marker = root.resolve("rmq-rebuild");
    }

    private Path path(Properties config, String key, String name) {
        return Paths.get(config.getProperty(key, root.resolve(name).toString()).trim());
    }

    /** Returns the record under which this store joined its group, or an empty string. */
    String marker() throws IOException {
        return DurableFiles.readText(marker).trim();
    }

    /** Returns the ID that the controllers assigned, or an empty string. */
    String brokerId() throws IOException {
        String text = DurableFiles.readText(identity).trim();
        return text.substring(text.lastIndexOf('#') + 1);
    }

    /** Returns true if the broker has asked the controllers for an ID. */
    boolean hasAppliedForId() {
        return Files.exists(identity) || Files.exists(pendingIdentity);
    }

    boolean hasMessages() throws IOException {
        return end().offset > 0;
    }

    /** Returns true if no broker has joined a group with this store. */
    boolean isNew() throws IOException {
        return !hasAppliedForId()
                && DurableFiles.readText(epochs).isEmpty()
                && !hasMessages()
                && !end().isDamaged;
    }

    CommitLogEnd end() throws IOException {
        if (end == null) {
            end = new CommitLogEnd(root.resolve("commitlog"));
        }
        return end;
    }

    /** Returns the facts by which an operator chooses a store. */
    String summary() throws IOException {
        if (!hasMessages()) {
            return end().isDamaged ? "unknown, because the log is damaged" : "no messages";
        }
        Matcher epoch = LAST_EPOCH.matcher(DurableFiles.readText(epochs));
        String rebuild = marker().split("@")[0];
        return String.format(
                "last epoch %s, log length %s, newest message %s%s%s",
                epoch.find() ? epoch.group(1) : "unknown",
                end().offset,
                Instant.ofEpochMilli(end().storeTime),
                rebuild.isEmpty() ? "" : ", rebuild " + rebuild,
                end().isDamaged ? ", followed by a damaged file" : "");
    }

    /**
     * Lets the store register as a new broker, and returns the directory with the former files.
     *
     * <p>It can be interrupted and repeated. The identity is removed last, because it keeps a store
     * with old epochs from registering.
     */
    Path reset(String id) throws IOException {
        Path copies = Files.createDirectories(root.resolve("rmq-before-rebuild-" + id));
        DurableFiles.flush(copies);
        // RocketMQ and the coordinator restore old epochs from these files.
        List<Path> epochBackups =
                Arrays.asList(Paths.get(epochs + ".bak"), root.resolve("beginnings"));
        for (Path file : epochBackups) {
            remove(file, copies);
        }

        keepCopy(epochs, copies);
        DurableFiles.write(epochs, FIRST_EPOCH);

        remove(pendingIdentity, copies);
        remove(identity, copies);
        keepCopy(marker, copies);
        return copies;
    }

    void mark(String record) throws IOException {
        DurableFiles.write(marker, record + "\n");
    }

    private static void remove(Path file, Path copies) throws IOException {
        keepCopy(file, copies);
        if (Files.deleteIfExists(file)) {
            DurableFiles.flush(file.getParent());
        }
    }

    /** Never overwrites an earlier copy. */
    private static void keepCopy(Path file, Path copies) throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        byte[] content = Files.readAllBytes(file);
        Path copy = copies.resolve(file.getFileName());
        for (int number = 2; Files.exists(copy); number++) {
            if (Arrays.equals(content, Files.readAllBytes(copy))) {
                return;
            }
            copy = copies.resolve(file.getFileName() + "." + number);
        }
        DurableFiles.write(copy, content);
    }
}
