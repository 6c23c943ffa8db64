package dev.rmq.broker.users;

import dev.rmq.agent.LockoutGuard;
import dev.rmq.agent.remoting.AclState;
import dev.rmq.agent.remoting.Client;
import dev.rmq.install.RequestHook;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.io.IOException;
import java.util.Map;

/**
 * Makes a broker that the {@link LockoutGuard} has blocked unavailable to the open cluster's
 * clients. It cannot serve them, because the default NetworkPolicy admits every source to its Pod.
 */
@Since("5.1.0")
final class BlockedBroker implements RequestHook {
    /** Runs after {@code RetryProcessor} is installed, whose hook must come first. */
    static void install(BrokerController broker) throws IOException {
        boolean isBlocked = LockoutGuard.locksOut();
        if (isBlocked) {
            broker.registerServerRPCHook(new BlockedBroker());
        }
        String root = broker.getMessageStoreConfig().getStorePathRootDir();
        LockoutGuard.markStore(root, !isBlocked && !Client.account().isEmpty());
    }

    /** ACL checks the signed requests, such as those of this Pod's coordinator. */
    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        Map<String, String> fields = request.getExtFields();
        if (fields == null || !fields.containsKey("Signature")) {
            throw new AbortProcessException(ResponseCode.SERVICE_NOT_AVAILABLE, AclState.BLOCKED);
        }
    }
}
