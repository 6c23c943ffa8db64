package dev.rmq.store;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

public class DurableIdentityTest {
    private static final byte[] IDENTITY = "DefaultCluster#rocketmq-broker#12".getBytes(UTF_8);

    @Rule public final TemporaryFolder store = new TemporaryFolder();

    private Path file;

    @Before
    public void register() throws IOException {
        file = Files.write(store.getRoot().toPath().resolve("brokerIdentity"), IDENTITY);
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
        assertEquals(0, store.getRoot().list().length);
    }
}
