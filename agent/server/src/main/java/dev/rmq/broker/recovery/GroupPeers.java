package dev.rmq.broker.recovery;

import dev.rmq.broker.Calls;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.BrokerReplicasInfo;
import org.apache.rocketmq.remoting.protocol.body.EpochEntryCache;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Asks the controller and the other brokers of the group, before this broker registers. */
final class GroupPeers implements PowerLossCheck.Peers, IdentityCheck.Owners {
    private static final int TIMEOUT_MS = 3000;

    private final BrokerController broker;
    private final String name;

    /** The group whose brokers' addresses are the records of {@link IdentityCheck}. */
    private final String records;

    GroupPeers(BrokerController broker) {
        this.broker = broker;
        name = broker.getBrokerConfig().getBrokerName();
        records = name + "%rebuilds";
    }

    @Override
    public List<String> inSync(String controller) throws Exception {
        BrokerReplicasInfo.ReplicasInfo group = groups(controller).get(name);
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

    @Override
    public boolean isMaster(String controller) throws Exception {
        BrokerReplicasInfo.ReplicasInfo group = groups(controller).get(name);
        Long self = broker.getReplicasManager().getBrokerControllerId();
        return group != null && self.equals(group.getMasterBrokerId());
    }

    /** In-sync brokers agree on every acknowledged message, so the offsets are comparable. */
    @Override
    public boolean isAhead(String peer) throws Exception {
        EpochEntryCache log =
                ask(peer, RequestCode.GET_BROKER_EPOCH_CACHE, null, EpochEntryCache.class);
        return log.getMaxOffset() > broker.getMessageStore().getMaxPhyOffset();
    }

    @Override
    public IdentityCheck.View view(String controller) throws Exception {
        Map<String, BrokerReplicasInfo.ReplicasInfo> groups = groups(controller);
        IdentityCheck.View view = new IdentityCheck.View();
        long latest = 0;
        for (BrokerReplicasInfo.ReplicaIdentity entry : brokers(groups.get(records))) {
            if (entry.getBrokerId() > latest) {
                latest = entry.getBrokerId();
                view.record = entry.getBrokerAddress();
            }
        }

        BrokerReplicasInfo.ReplicasInfo group = groups.get(name);
        view.knowsGroup = group != null;
        view.hasElected = group != null && group.getMasterEpoch() > 0;
        ReplicasManager self = broker.getReplicasManager();
        for (BrokerReplicasInfo.ReplicaIdentity replica : brokers(group)) {
            if (replica.getBrokerId().equals(self.getBrokerControllerId())) {
                view.listsSelf = replica.getBrokerAddress().equals(self.getBrokerAddress());
                // A stopped owner can be this broker, before its address changed.
                if (!view.listsSelf && Boolean.TRUE.equals(replica.getAlive())) {
                    view.otherOwner = replica.getBrokerAddress();
                }
            }
        }
        return view;
    }

    @Override
    public void addFirstRecord(String controller, String record) throws Exception {
        String cluster = broker.getBrokerConfig().getBrokerClusterName();
        broker.getBrokerOuterAPI().applyBrokerId(cluster, records, 1L, record, controller);
    }

    @Override
    public boolean hasEpochs() {
        return !broker.getReplicasManager().getEpochEntries().isEmpty();
    }

    private static List<BrokerReplicasInfo.ReplicaIdentity> brokers(
            BrokerReplicasInfo.ReplicasInfo group) {
        List<BrokerReplicasInfo.ReplicaIdentity> all = new ArrayList<>();
        if (group != null) {
            all.addAll(group.getInSyncReplicas());
            all.addAll(group.getNotInSyncReplicas());
        }
        return all;
    }

    /** Returns this group and its records, if the controller knows them. */
    private Map<String, BrokerReplicasInfo.ReplicasInfo> groups(String controller)
            throws Exception {
        return ask(
                        controller,
                        RequestCode.CONTROLLER_GET_SYNC_STATE_DATA,
                        RemotingSerializable.encode(Arrays.asList(name, records)),
                        BrokerReplicasInfo.class)
                .getReplicasInfoTable();
    }

    private <T> T ask(String address, int code, byte[] body, Class<T> type) throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.setBody(body);
        return RemotingSerializable.decode(
                Calls.read(broker.getBrokerOuterAPI(), address, request, TIMEOUT_MS), type);
    }
}
