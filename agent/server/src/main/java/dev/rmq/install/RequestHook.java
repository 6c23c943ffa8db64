package dev.rmq.install;

import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** A hook that needs only the request, or only the response. */
public interface RequestHook extends RPCHook {
    @Override
    default void doBeforeRequest(String address, RemotingCommand request) {}

    @Override
    default void doAfterResponse(
            String address, RemotingCommand request, RemotingCommand response) {}
}
