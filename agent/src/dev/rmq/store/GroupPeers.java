package dev.rmq.store;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.BrokerReplicasInfo;
import org.apache.rocketmq.remoting.protocol.body.EpochEntryCache;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Asks the controller and the other brokers of the group, for a {@link PowerLossCheck}. */
final class GroupPeers implements PowerLossCheck.Peers {
    private static final int TIMEOUT_MS = 3000;

    private final BrokerController broker;

    GroupPeers(BrokerController broker) {
        this.broker = broker;
    }

    @Override
    public List<String> inSync(String controller) throws Exception {
        String name = broker.getBrokerConfig().getBrokerName();
        byte[] names = RemotingSerializable.encode(Collections.singletonList(name));
        BrokerReplicasInfo.ReplicasInfo group =
                ask(
                                controller,
                                RequestCode.CONTROLLER_GET_SYNC_STATE_DATA,
                                names,
                                BrokerReplicasInfo.class)
                        .getReplicasInfoTable()
                        .get(name);
        if (group == null) {
            return Collections.emptyList();
        }
        ReplicasManager self = broker.getReplicasManager();
        List<String> others = new ArrayList<>();
        boolean isInSync = false;
        for (BrokerReplicasInfo.ReplicaIdentity replica : group.getInSyncReplicas()) {
            if (replica.getBrokerId().equals(self.getBrokerControllerId())) {
                isInSync = true;
            } else if (!replica.getBrokerAddress().equals(self.getBrokerAddress())) {
                others.add(replica.getBrokerAddress());
            }
        }
        return isInSync ? others : Collections.emptyList();
    }

    /** In-sync brokers agree on every acknowledged message, so the offsets are comparable. */
    @Override
    public boolean isAhead(String peer) throws Exception {
        EpochEntryCache log =
                ask(peer, RequestCode.GET_BROKER_EPOCH_CACHE, null, EpochEntryCache.class);
        return log.getMaxOffset() > broker.getMessageStore().getMaxPhyOffset();
    }

    private <T> T ask(String address, int code, byte[] body, Class<T> type) throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.setBody(body);
        return RemotingSerializable.decode(
                MetadataCopy.read(broker.getBrokerOuterAPI(), address, request, TIMEOUT_MS), type);
    }
}
