package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertThrows;

import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.jupiter.api.Test;

public class EarlyRoleChangesTest {
    private static void send(int code, Long brokerId) {
        new EarlyRoleChanges(() -> brokerId)
                .doBeforeRequest("", RemotingCommand.createRequestCommand(code, null));
    }

    @Test
    public void onlyARoleWaitsForTheId() {
        assertThrows(
                AbortProcessException.class,
                () -> send(RequestCode.NOTIFY_BROKER_ROLE_CHANGED, null));
        send(RequestCode.NOTIFY_BROKER_ROLE_CHANGED, 1L);
        send(RequestCode.GET_BROKER_CONFIG, null);
    }
}
