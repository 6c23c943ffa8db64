package dev.rmq.broker.recovery;

import static org.apache.rocketmq.remoting.protocol.RequestCode.CONTROLLER_GET_NEXT_BROKER_ID;
import static org.apache.rocketmq.remoting.protocol.RequestCode.CONTROLLER_GET_SYNC_STATE_DATA;
import static org.apache.rocketmq.remoting.protocol.RequestCode.CONTROLLER_REGISTER_BROKER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

public class IdentityCheckTest implements IdentityCheck.Owners {
    private static final String RECORD = "second@b-0@1234";

    @TempDir Path store;

    private final List<String> added = new ArrayList<>();
    private IdentityCheck.View view = new IdentityCheck.View();
    private boolean hasEpochs = true;
    private Path marker;

    @BeforeEach
    public void setUp() {
        marker = store.resolve("rmq-rebuild");
        view.knowsGroup = true;
        view.hasElected = true;
    }

    @Override
    public IdentityCheck.View view(String controller) throws IOException {
        if (view == null) {
            throw new IOException("no leader");
        }
        return view;
    }

    @Override
    public void addFirstRecord(String controller, String record) {
        added.add(record);
    }

    @Override
    public boolean hasEpochs() {
        return hasEpochs;
    }

    private void send(int code) {
        new IdentityCheck(store.toString(), this)
                .doBeforeRequest("", RemotingCommand.createRequestCommand(code, null));
    }

    private void assertRefused(int code) {
        assertThrows(IllegalStateException.class, () -> send(code));
    }

    private String marker() throws IOException {
        return new String(Files.readAllBytes(marker), UTF_8).trim();
    }

    @Test
    public void aBrokerRegistersOnlyIfItsIdIsKnownToBeFree() {
        send(CONTROLLER_REGISTER_BROKER);
        view.otherOwner = "b:10911";
        assertRefused(CONTROLLER_REGISTER_BROKER);

        view = null;
        assertRefused(CONTROLLER_REGISTER_BROKER);
        send(CONTROLLER_GET_SYNC_STATE_DATA);
    }

    @Test
    public void anOldStoreIsRefusedWhileTheOwnerOfItsIdIsStopped() throws IOException {
        view.record = RECORD;
        assertRefused(CONTROLLER_REGISTER_BROKER);
        assertRefused(CONTROLLER_GET_NEXT_BROKER_ID);
        hasEpochs = false;
        assertRefused(CONTROLLER_REGISTER_BROKER);

        Files.write(marker, "first@b-2@5678\n".getBytes(UTF_8));
        view.listsSelf = true;
        assertRefused(CONTROLLER_REGISTER_BROKER);
        assertEquals("first@b-2@5678", marker());
    }

    @Test
    public void aNewStoreTakesTheMarkerAfterTheSurvivorsElection() throws IOException {
        view.record = RECORD;
        hasEpochs = false;
        view.hasElected = false;
        assertRefused(CONTROLLER_GET_NEXT_BROKER_ID);
        assertFalse(Files.exists(marker));

        view.hasElected = true;
        send(CONTROLLER_GET_NEXT_BROKER_ID);
        assertEquals(RECORD, marker());
        send(CONTROLLER_REGISTER_BROKER);
    }

    @Test
    public void onlyANewGroupGetsAFirstRecord() throws IOException {
        hasEpochs = false;
        send(CONTROLLER_GET_NEXT_BROKER_ID);
        assertTrue(added.isEmpty());

        view = new IdentityCheck.View();
        send(CONTROLLER_GET_NEXT_BROKER_ID);
        send(CONTROLLER_GET_NEXT_BROKER_ID);
        assertEquals(1, added.size());
        assertEquals(added.get(0), marker());
    }

    @Test
    public void anEmptyOrTruncatedMarkerIsRepairedOnlyForAListedBroker() throws IOException {
        view.record = RECORD;
        for (int length : new int[] {0, 9}) {
            Files.write(marker, RECORD.substring(0, length).getBytes(UTF_8));
            view.listsSelf = false;
            assertRefused(CONTROLLER_REGISTER_BROKER);
            view.listsSelf = true;
            send(CONTROLLER_REGISTER_BROKER);
            assertEquals(RECORD, marker());
        }
    }
}
