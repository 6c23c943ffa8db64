package dev.rmq.broker.recovery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

public class PowerLossCheckTest implements PowerLossCheck.Peers {
    @TempDir Path store;

    /** Each in-sync peer's name is its state. Null if the controller does not respond. */
    private List<String> peers;

    private boolean flushes;
    private boolean isMaster;
    private long now;
    private Path abort;

    @BeforeEach
    public void crash() throws IOException {
        assertTrue(registers(start("first-boot"), "ahead"));
        abort = Files.createFile(store.resolve("abort"));
    }

    @Override
    public List<String> inSync(String controller) throws IOException {
        if (peers == null) {
            throw new IOException("no leader");
        }
        return peers;
    }

    @Override
    public boolean isMaster(String controller) {
        return isMaster;
    }

    @Override
    public boolean isAhead(String broker) throws IOException {
        if (broker.equals("down")) {
            throw new IOException("no response");
        }
        return broker.equals("ahead");
    }

    private PowerLossCheck start(String bootId) {
        return new PowerLossCheck(store, bootId, flushes, this, () -> now);
    }

    private boolean registers(PowerLossCheck check, String... inSync) {
        peers = inSync == null ? null : Arrays.asList(inSync);
        now += PowerLossCheck.RETRY_MS;
        try {
            int code = RequestCode.CONTROLLER_REGISTER_BROKER;
            check.doBeforeRequest("controller", RemotingCommand.createRequestCommand(code, null));
            return true;
        } catch (IllegalStateException waiting) {
            return false;
        }
    }

    @Test
    public void aKilledProcessLosesNothing() {
        assertTrue(registers(start("first-boot"), "ahead"));
    }

    @Test
    public void aCleanShutdownLosesNothing() throws IOException {
        Files.delete(abort);
        assertTrue(registers(start("second-boot"), "ahead"));
    }

    @Test
    public void afterAPowerLossNoInSyncBrokerMayHaveMore() {
        PowerLossCheck check = start("second-boot");
        assertFalse(registers(check, (String[]) null));
        assertFalse(registers(check, "equal", "ahead"));
        assertFalse(registers(check, "equal", "down"));
        assertTrue(registers(check, "equal", "equal"));
        assertTrue(registers(start("second-boot"), "ahead"));
    }

    @Test
    public void anUnknownBootIdCountsAsAReboot() {
        assertTrue(registers(start("")));
        assertFalse(registers(start(""), "ahead"));
    }

    @Test
    public void aCleanRestartDoesNotEndTheWait() throws IOException {
        assertFalse(registers(start("second-boot"), "ahead"));
        Files.delete(abort);
        assertFalse(registers(start("second-boot"), "ahead"));
    }

    @Test
    public void aReplicaThatFlushedWaitsOnlyBrieflyAndOnlyForALongerLog() {
        flushes = true;
        assertFalse(registers(start("second-boot"), "down"), "the last run did not flush");
        assertTrue(registers(start("second-boot"), "equal"));

        assertTrue(registers(start("third-boot"), "down", "down"));
        PowerLossCheck check = start("fourth-boot");
        assertFalse(registers(check, "down", "ahead"));
        now += PowerLossCheck.PRECEDENCE_MS;
        assertTrue(registers(check, "down", "ahead"));
    }

    @Test
    public void aMasterThatFlushedStillWaitsForItsReplicas() {
        flushes = true;
        isMaster = true;
        start("first-boot");
        PowerLossCheck check = start("second-boot");
        now += PowerLossCheck.PRECEDENCE_MS;
        assertFalse(registers(check, "down", "equal"));
        assertFalse(registers(check, "ahead"));
    }

    @Test
    public void aTruncatedMarkerNeverSkipsTheCheck() throws IOException {
        Path marker = abort.resolveSibling("rmq-boot-id");
        Files.delete(abort);
        for (String rest : Arrays.asList("", "unver", "unverified fl")) {
            Files.write(marker, rest.getBytes(StandardCharsets.UTF_8));
            assertFalse(registers(start("second-boot"), "down"), rest);
        }
    }

    @Test
    public void theWaitForAnUnreachableBrokerEndsOnlyWhenItRespondsOrThisOneIsOutOfSync() {
        PowerLossCheck check = start("second-boot");
        now += 1L << 40;
        assertFalse(registers(check, "down", "equal"));
        assertTrue(registers(check));
    }
}
