package dev.rmq.broker.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.broker.Calls;
import dev.rmq.broker.users.UserCopy;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.out.BrokerOuterAPI;
import org.apache.rocketmq.broker.slave.SlaveSynchronize;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.HARuntimeInfo;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnectionState;

import java.io.IOException;
import java.util.Map;

/** Copies a master's topics, consumer groups, offsets and ACL users to this broker's store. */
final class MetadataCopy implements MetadataGate.Copy, CoveredProgress.Replica {
    private static final int TIMEOUT_MS = 10_000;

    private final BrokerController broker;
    private final QueueSeeds seeds;

    MetadataCopy(BrokerController broker, QueueSeeds seeds) {
        this.broker = broker;
        this.seeds = seeds;
    }

    @Override
    public boolean isCopying() {
        HAClient client = broker.getMessageStore().getHaService().getHAClient();
        return client != null
                && client.getCurrentState() == HAConnectionState.TRANSFER
                && broker.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE;
    }

    @Override
    public long masterEnd() throws Exception {
        HAClient client = broker.getMessageStore().getHaService().getHAClient();
        String haAddress = client.getHaMasterAddress();
        if (haAddress == null || haAddress.isEmpty()) {
            throw new IOException("the master is changing");
        }
        return requireMaster(PromptHaClient.brokerAt(client, haAddress))
                .getMasterCommitLogMaxOffset();
    }

    /** The address can be a former master's, which may itself have a new volume. */
    private HARuntimeInfo requireMaster(String master) throws Exception {
        byte[] body = read(master, RequestCode.GET_BROKER_HA_STATUS);
        HARuntimeInfo status = HARuntimeInfo.decode(body, HARuntimeInfo.class);
        if (!status.isMaster()) {
            throw new IOException("it is not the master");
        }
        return status;
    }

    @Override
    public void from(String master) throws Exception {
        requireMaster(master);
        BrokerOuterAPI api = broker.getBrokerOuterAPI();
        Map<String, ?> topics = api.getAllTopicConfig(master).getTopicConfigTable();
        Map<String, ?> groups =
                api.getAllSubscriptionGroupConfig(master).getSubscriptionGroupTable();

        requireReplica();
        SlaveSynchronize stock = new SlaveSynchronize(broker);
        stock.setMasterAddr(master);
        stock.syncAll();
        stock.syncTimerCheckPoint();
        // RocketMQ only logs its failures.
        requireCopied("topic", topics, broker.getTopicConfigManager().getTopicConfigTable());
        requireCopied(
                "group", groups, broker.getSubscriptionGroupManager().getSubscriptionGroupTable());
        copyOffsets(master);
        seeds.from(master);
        if (System.getProperty(UserCopy.FIRST_GROUP) != null) {
            new UserCopy(broker).from(api, master);
        }
    }

    /** In 5.5.0, only the manager can parse its own table (apache/rocketmq#10284). */
    private void copyOffsets(String master) throws Exception {
        ConsumerOffsetManager source = new ConsumerOffsetManager();
        source.decode(new String(read(master, RequestCode.GET_ALL_CONSUMER_OFFSET), UTF_8));
        ConsumerOffsetManager target = broker.getConsumerOffsetManager();
        for (String key : source.getOffsetTable().keySet()) {
            requireReplica();
            String[] names = key.split("@", 2);
            if (names.length < 2) {
                // No consumer can read this entry.
                continue;
            }
            for (Map.Entry<Integer, Long> queue : source.getOffsetTable().get(key).entrySet()) {
                target.commitOffset(master, names[1], names[0], queue.getKey(), queue.getValue());
            }
        }
        target.persist();
    }

    /** A broker that was elected during the copy keeps its own metadata. */
    private void requireReplica() throws IOException {
        if (broker.getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE) {
            throw new IOException("this broker has replaced it");
        }
    }

    private static void requireCopied(String kind, Map<String, ?> source, Map<String, ?> target)
            throws IOException {
        for (String name : source.keySet()) {
            if (!target.containsKey(name)) {
                throw new IOException(kind + " " + name + " is missing");
            }
        }
    }

    private byte[] read(String master, int code) throws Exception {
        return Calls.read(broker.getBrokerOuterAPI(), master, code, TIMEOUT_MS);
    }
}
