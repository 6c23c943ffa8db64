package dev.rmq.broker.replication;

import dev.rmq.install.RequestHook;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.util.function.Supplier;

/**
 * Rejects the notice of a role until the broker has loaded its ID, which it does only after it has
 * reached a controller. RocketMQ would record the epoch, fail, and never take a role in that epoch.
 */
@Since("5.1.4")
final class EarlyRoleChanges implements RequestHook {
    private final Supplier<Long> brokerId;

    EarlyRoleChanges(Supplier<Long> brokerId) {
        this.brokerId = brokerId;
    }

    static void install(BrokerController broker) {
        broker.registerServerRPCHook(
                new EarlyRoleChanges(() -> broker.getReplicasManager().getBrokerControllerId()));
    }

    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        if (request.getCode() == RequestCode.NOTIFY_BROKER_ROLE_CHANGED && brokerId.get() == null) {
            throw new AbortProcessException(ResponseCode.SYSTEM_BUSY, "The broker has no ID yet");
        }
    }
}
