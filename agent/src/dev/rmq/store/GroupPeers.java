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

/** Asks the controller and the other brokers of the group, before this broker registers. */
final class GroupPeers implements PowerLossCheck.Peers, IdentityCheck.Owners {
    private static final int TIMEOUT_MS = 3000;

    private final BrokerController broker;

    GroupPeers(BrokerController broker) {
        this.broker = broker;
    }

    @Override
    public List<String> inSync(String controller) throws Exception {
        BrokerReplicasInfo.ReplicasInfo group = group(controller);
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

    @Override
    public String otherOwner(String controller) throws Exception {
        BrokerReplicasInfo.ReplicasInfo group = group(controller);
        if (group == null) {
            return null;
        }
        ReplicasManager self = broker.getReplicasManager();
        List<BrokerReplicasInfo.ReplicaIdentity> all = new ArrayList<>(group.getInSyncReplicas());
        all.addAll(group.getNotInSyncReplicas());
        for (BrokerReplicasInfo.ReplicaIdentity replica : all) {
            // A stopped owner with another address can be this broker, before its address changed.
            if (replica.getBrokerId().equals(self.getBrokerControllerId())
                    && !replica.getBrokerAddress().equals(self.getBrokerAddress())
                    && Boolean.TRUE.equals(replica.getAlive())) {
                return replica.getBrokerAddress();
            }
        }
        return null;
    }

    /** Returns null if the controller does not know the group. */
    private BrokerReplicasInfo.ReplicasInfo group(String controller) throws Exception {
        String name = broker.getBrokerConfig().getBrokerName();
        byte[] names = RemotingSerializable.encode(Collections.singletonList(name));
        return ask(
                        controller,
                        RequestCode.CONTROLLER_GET_SYNC_STATE_DATA,
                        names,
                        BrokerReplicasInfo.class)
                .getReplicasInfoTable()
                .get(name);
    }

    private <T> T ask(String address, int code, byte[] body, Class<T> type) throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.setBody(body);
        return RemotingSerializable.decode(
                MetadataCopy.read(broker.getBrokerOuterAPI(), address, request, TIMEOUT_MS), type);
    }
}
