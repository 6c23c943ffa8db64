package dev.rmq.broker.users;

import dev.rmq.agent.Pod;
import dev.rmq.install.Since;

import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Sets the databases of ACL users and rules aside if either is damaged, which would stop RocketMQ.
 *
 * <p>The broker then admits only the administrator, until {@link UserCopy} or the ACL sync has
 * restored the others. The directories stay, because a store without them counts as an open one.
 */
@Since("5.3.0")
final class DamagedUsers {
    private DamagedUsers() {}

    static void install(Properties config) throws IOException {
        File directory = new File(config.getProperty("storePathRootDir"), "config");
        // The users go first, so that no user exists without its Deny rules.
        File[] databases = {new File(directory, "users"), new File(directory, "acls")};
        String damage = null;
        for (File database : databases) {
            damage = damage == null ? damageOf(database) : damage;
        }
        if (damage == null) {
            return;
        }

        String name = "damaged-" + System.currentTimeMillis();
        for (File database : databases) {
            for (File file : filesOf(database)) {
                Path aside = Files.createDirectories(database.toPath().resolve(name));
                Files.move(file.toPath(), aside.resolve(file.getName()));
            }
        }
        Pod.AGENT.log("moved the damaged ACL users and rules to " + name + ": " + damage);
    }

    /** Returns null unless the files are at fault. RocketMQ reports any other failure. */
    private static String damageOf(File database) {
        if (filesOf(database).length == 0) {
            return null;
        }
        RocksDB.loadLibrary();
        try (Options options = new Options()) {
            RocksDB.openReadOnly(options, database.getPath()).close();
            return null;
        } catch (RocksDBException e) {
            String message = String.valueOf(e.getMessage());
            boolean isCorrupt =
                    e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption;
            return isCorrupt || message.contains("No such file") ? database + ": " + message : null;
        }
    }

    private static File[] filesOf(File database) {
        File[] files = database.listFiles(File::isFile);
        return files == null ? new File[0] : files;
    }
}
