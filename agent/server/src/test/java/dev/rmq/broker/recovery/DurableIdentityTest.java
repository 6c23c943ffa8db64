package dev.rmq.broker.recovery;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

public class DurableIdentityTest {
    private static final byte[] IDENTITY = "DefaultCluster#rocketmq-broker#12".getBytes(UTF_8);

    @TempDir Path store;

    private Path file;

    @BeforeEach
    public void register() throws IOException {
        file = Files.write(store.resolve("brokerIdentity"), IDENTITY);
        start();
    }

    private void start() throws IOException {
        int code = RequestCode.CONTROLLER_REGISTER_BROKER;
        new DurableIdentity(file.toString())
                .doBeforeRequest("controller", RemotingCommand.createRequestCommand(code, null));
    }

    @Test
    public void everyTruncationOfTheFileOrItsBackupIsRepaired() throws IOException {
        for (int length = 0; length < IDENTITY.length; length++) {
            for (Path damaged : Arrays.asList(file, file.resolveSibling("brokerIdentity.bak"))) {
                Files.write(damaged, Arrays.copyOf(IDENTITY, length));
                start();
                assertArrayEquals(IDENTITY, Files.readAllBytes(damaged));
            }
        }
    }

    @Test
    public void aRemovedIdentityDoesNotReturn() throws IOException {
        Files.delete(file);
        new DurableIdentity(file.toString());
        assertEquals(0, store.toFile().list().length);
    }
}
