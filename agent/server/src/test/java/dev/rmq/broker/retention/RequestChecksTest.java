package dev.rmq.broker.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Test;

import java.util.TreeMap;

public class RequestChecksTest {
    private static RemotingCommand update(String body) {
        RemotingCommand request =
                RemotingCommand.createRequestCommand(RequestCode.UPDATE_BROKER_CONFIG, null);
        request.setBody(body.getBytes(UTF_8));
        return request;
    }

    @Test
    public void aNewRetentionNeverReachesTheStockCleaner() {
        for (String body :
                new String[] {
                    "fileReservedTime=1\n", "fileReservedTime : 1", "fileReservedTime=1\\"
                }) {
            RemotingCommand request = update("deleteWhen=05\n" + body);
            assertNull(StockCleaner.onUpdate(null, request), body);
            assertEquals(
                    "{deleteWhen=05, fileReservedTime=876000, rmqReservedHours=1}",
                    new TreeMap<>(MixAll.string2Properties(new String(request.getBody(), UTF_8)))
                            .toString(),
                    body);
        }
    }

    @Test
    public void aForcedCleanupOrAnUnreadableRetentionIsRejected() {
        for (String body :
                new String[] {
                    "cleanFileForciblyEnable=TRUE", "fileReservedTime=-1", "rmqReservedHours=soon"
                }) {
            RemotingCommand response = StockCleaner.onUpdate(null, update(body));
            assertEquals(ResponseCode.NO_PERMISSION, response.getCode(), body);
        }
    }

    @Test
    public void aMessageNamesItsClientsHost() {
        String remoting = "UNIQ_KEY\u00010A2A0117000118B4AAC25F1D2C3B0000\u0002";
        assertEquals("10.42.1.23", SendGate.origin(remoting));
        assertEquals("billing-0", SendGate.origin(remoting + "__BORNHOST\u0001billing-0\u0002"));
        assertEquals("@", SendGate.origin("UNIQ_KEY\u0001x\u0002"), "no host has this name");
        assertEquals("@", SendGate.origin(""));
    }
}
