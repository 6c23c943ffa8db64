package dev.rmq.broker.users;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.rocketmq.auth.authentication.model.User;
import org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider;
import org.apache.rocketmq.auth.authorization.enums.Decision;
import org.apache.rocketmq.auth.authorization.model.Acl;
import org.apache.rocketmq.auth.authorization.model.Resource;
import org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.common.action.Action;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

public class DamagedUsersTest {
    @TempDir Path root;

    /** Opens both databases as RocketMQ does, adds a user and a rule, and returns their numbers. */
    private static List<Integer> add(Path store, String name) {
        AuthConfig config = new AuthConfig();
        config.setAuthConfigPath(store.resolve("config").toString());
        var users = new LocalAuthenticationMetadataProvider();
        var rules = new LocalAuthorizationMetadataProvider();
        users.initialize(config, null);
        rules.initialize(config, null);
        try {
            users.createUser(User.of(name, "password")).join();
            List<Resource> topics = List.of(Resource.ofTopic("orders"));
            rules.createAcl(Acl.of(User.of(name), topics, List.of(Action.PUB), null, Decision.DENY))
                    .join();
            return List.of(
                    users.listUser(null).join().size(), rules.listAcl(null, null).join().size());
        } finally {
            users.shutdown();
            rules.shutdown();
        }
    }

    /** RocketMQ cannot open a path twice in one JVM. */
    private Path copy(Path store, String name) throws Exception {
        Path copy = root.resolve(name);
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(store.relativize(file)));
            }
        }
        return copy;
    }

    @ParameterizedTest
    @CsvSource({
        "users, none, 0, 2",
        "users, .*, 0, 1",
        "users, .*, 60, 1",
        "acls, .*, 0, 1",
        "acls, CURRENT, 60, 1",
        "acls, CURRENT, -1, 1",
        "users, MANIFEST.*, 0, 1",
        "users, MANIFEST.*, -1, 1"
    })
    public void rocketMqOpensBothDatabasesWholeOrEmpty(
            String database, String files, int keptPercent, int count) throws Exception {
        Path first = Files.createDirectory(root.resolve("first"));
        add(first, "old");
        Path store = copy(first, "second");
        for (File file : store.resolve("config").resolve(database).toFile().listFiles()) {
            if (file.getName().matches(files) && keptPercent < 0) {
                Files.delete(file.toPath());
            } else if (file.getName().matches(files)) {
                try (var damaged = new RandomAccessFile(file, "rw")) {
                    damaged.setLength(file.length() * keptPercent / 100);
                }
            }
        }

        Properties config = new Properties();
        config.setProperty("storePathRootDir", store.toString());
        DamagedUsers.install(config);

        assertTrue(
                Files.isDirectory(store.resolve("config/users")),
                "the store would count as an open one");
        assertEquals(List.of(count, count), add(store, "new"));
    }
}
