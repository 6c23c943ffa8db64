package dev.rmq.broker.replication;

import dev.rmq.agent.ha.Electable;

import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.SyncStateSet;

import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks each proposed SyncStateSet against {@link Electable} when its request is complete.
 *
 * <p>RocketMQ reads the epoch after it has computed the set, so an outdated set can carry the
 * current epoch. The controllers would accept it.
 */
final class ProposalCheck implements RPCHook {
    private final Electable electable;
    private final Supplier<Set<Long>> connected;
    private final int minInSyncReplicas;

    ProposalCheck(Electable electable, Supplier<Set<Long>> connected, int minInSyncReplicas) {
        this.electable = electable;
        this.connected = connected;
        this.minInSyncReplicas = minInSyncReplicas;
    }

    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        if (request.getCode() == RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET) {
            SyncStateSet proposal = decode(request);
            if (!electable.maySend(proposal.getSyncStateSet(), proposal.getSyncStateSetEpoch())) {
                throw new IllegalStateException("this proposal is outdated: " + proposal);
            }
        }
    }

    @Override
    public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {
        if (request.getCode() == RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET
                && response != null
                && response.getCode() == ResponseCode.CONTROLLER_BROKER_NOT_ALIVE) {
            SyncStateSet proposal = decode(request);
            electable.onNotAlive(
                    proposal.getSyncStateSet(),
                    proposal.getSyncStateSetEpoch(),
                    connected.get(),
                    minInSyncReplicas);
        }
    }

    private static SyncStateSet decode(RemotingCommand request) {
        return RemotingSerializable.decode(request.getBody(), SyncStateSet.class);
    }
}
