package dev.rmq.broker;

import org.apache.rocketmq.broker.out.BrokerOuterAPI;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.io.IOException;

/** Requests to other servers, with the broker's own client and credentials. */
public final class Calls {
    private Calls() {}

    public static byte[] read(BrokerOuterAPI api, String address, int code, int timeoutMillis)
            throws Exception {
        return read(api, address, RemotingCommand.createRequestCommand(code, null), timeoutMillis);
    }

    /** Sends a request, and returns the body of its response. */
    public static byte[] read(
            BrokerOuterAPI api, String address, RemotingCommand request, int timeoutMillis)
            throws Exception {
        RemotingCommand response =
                api.getRemotingClient().invokeSync(address, request, timeoutMillis);
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new IOException(
                    "request " + request.getCode() + " failed with code " + response.getCode());
        }
        return response.getBody();
    }
}
