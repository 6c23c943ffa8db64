package dev.rmq.store;

import static org.junit.Assert.assertThrows;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.Test;

import java.io.IOException;

public class IdentityCheckTest {
    private static void send(IdentityCheck.Owners owners, int code) {
        new IdentityCheck(owners)
                .doBeforeRequest("", RemotingCommand.createRequestCommand(code, null));
    }

    @Test
    public void aBrokerRegistersOnlyIfItsIdIsKnownToBeFree() {
        int register = RequestCode.CONTROLLER_REGISTER_BROKER;
        IdentityCheck.Owners unknown =
                controller -> {
                    throw new IOException("no leader");
                };

        send(controller -> null, register);
        send(unknown, RequestCode.CONTROLLER_GET_SYNC_STATE_DATA);
        assertThrows(IllegalStateException.class, () -> send(controller -> "b:10911", register));
        assertThrows(IllegalStateException.class, () -> send(unknown, register));
    }
}
