package dev.rmq.agent.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The sources of the collector's settings, and their precedence. */
public class SettingsTest {
    @TempDir Path root;

    private final Map<String, String> environment = new HashMap<>();

    private Settings with(String variable, String value) {
        environment.put(variable, value);
        return new Settings(environment, root);
    }

    private void write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    public void findsNameServers() throws IOException {
        write("rocketmq/conf/broker.conf", "#namesrvAddr=old:1\nnamesrvAddr = file:1\n");
        assertTrue(with("NAMESRV_ADDR", "").nameServers.isEmpty());
        assertEquals("[file:1]", with("ROCKETMQ_HOME", "/rocketmq").nameServers.toString());
        assertEquals(
                "[option:1]",
                with("RMQ_JVM_OPTIONS", "-Drocketmq.namesrv.addr=option:1 -Xmx1g")
                        .nameServers
                        .toString());
        assertEquals("[a:1, b:9876]", with("NAMESRV_ADDR", "a:1; b;").nameServers.toString());
        assertEquals("[[::1]:9876]", with("RMQ_NAMESRV", "[::1]").nameServers.toString());
    }

    @Test
    public void findsCredentials() throws IOException {
        write(
                "rocketmq/conf/tools.yml",
                "# accessKey: no\naccessKey: admin # note\nsecretKey: \"a#'b\"\n");
        assertTrue(with("RMQ_ACCESS_KEY", "user").credentials.isEmpty());
        assertEquals("[admin, a#'b]", with("ROCKETMQ_HOME", "/rocketmq").credentials.toString());
        write("run/rocketmq/account", "pod\npassword\n");
        assertEquals("[pod, password]", with("RMQ_SECRET_KEY", "").credentials.toString());
        assertEquals("[user, key]", with("RMQ_SECRET_KEY", "key").credentials.toString());
    }

    @Test
    public void expectsTheToolboxGroupsOnlyInItsOwnCluster() {
        assertEquals("{a=3}", with("RMQ_TOOLBOX_BROKER_GROUPS", "a=3").expectedGroups.toString());
        assertEquals("{}", with("RMQ_NAMESRV", "other").expectedGroups.toString());
        assertEquals(
                "{b=2, c=1}", with("RMQ_BROKER_GROUPS", "c=1, b=2;").expectedGroups.toString());
        assertTrue(with("RMQ_BROKER_GROUPS", " ").hasValidGroups);
        for (String invalid : new String[] {"b", "b=0", "=2", "b=2=2", "b=99999999999"}) {
            assertFalse(with("RMQ_BROKER_GROUPS", invalid).hasValidGroups, invalid);
        }
    }

    @Test
    public void usesTlsAsTheToolboxDoes() {
        assertFalse(with("RMQ_TLS", "").usesTls);
        assertTrue(with("RMQ_JVM_OPTIONS", "-Dtls.enable=true").usesTls);
        assertFalse(with("JOINED", "old:9876").usesTls);
        assertTrue(with("TLS", "required").usesTls);
        assertFalse(with("RMQ_TLS", "false").usesTls);
    }
}
