package dev.rmq.broker.replication;

import dev.rmq.agent.Background;
import dev.rmq.agent.Pod;
import dev.rmq.broker.Calls;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.admin.TopicOffset;
import org.apache.rocketmq.remoting.protocol.admin.TopicStatsTable;
import org.apache.rocketmq.remoting.protocol.header.GetTopicStatsInfoRequestHeader;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.BrokerRole;

import java.io.IOException;
import java.util.Map;

/**
 * Copies the master's next offset of each queue whose messages all precede this replica's log.
 *
 * <p>A replica builds its queues from its log, which lacks the files that the master had deleted.
 * Once elected, it would start such a queue at offset 0, below the offsets of its consumers.
 */
@Since("5.1.4")
final class QueueSeeds {
    private static final int TIMEOUT_MS = 10_000;
    private static final long RETRY_MS = 3000;

    private final BrokerController broker;
    private final DefaultMessageStore store;
    private final QueueOffsets offsets;
    private boolean hasCopied;

    QueueSeeds(BrokerController broker) {
        this.broker = broker;
        store = (DefaultMessageStore) broker.getMessageStore().getCommitLog().getMessageStore();
        offsets = new QueueOffsets(store);
    }

    /** Without controllers, no election waits for the copy. It is made once after each start. */
    static void install(BrokerController broker) {
        Background.repeat("rmq-queue-seeds", RETRY_MS, new QueueSeeds(broker)::copyOnce);
    }

    private void copyOnce() throws Exception {
        String master = broker.getSlaveSynchronize().getMasterAddr();
        if (!hasCopied && master != null && store.getMinPhyOffset() >= 0) {
            from(master);
            hasCopied = true;
        }
    }

    /** Throws unless every queue is compared. Does nothing before the log has begun. */
    void from(String master) throws Exception {
        if (store.getMinPhyOffset() <= 0) {
            return;
        }

        long firstMessageAt = store.getEarliestMessageTime();
        int count = 0;
        Map<String, TopicConfig> topics =
                broker.getBrokerOuterAPI().getAllTopicConfig(master).getTopicConfigTable();
        for (String topic : topics.keySet()) {
            for (Map.Entry<MessageQueue, TopicOffset> queue : read(master, topic).entrySet()) {
                if (store.getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE) {
                    throw new IOException("this broker has replaced it");
                }
                // The time is -1 if the master has deleted the queue's last message.
                long lastMessageAt = queue.getValue().getLastUpdateTimestamp();
                long next = queue.getValue().getMaxOffset();
                if (next > 0
                        && lastMessageAt < Math.max(firstMessageAt, 0)
                        && offsets.seed(topic, queue.getKey().getQueueId(), next)) {
                    count++;
                }
            }
        }
        if (count > 0) {
            Pod.AGENT.log("copied the offsets of idle queues: " + count);
        }
    }

    private Map<MessageQueue, TopicOffset> read(String master, String topic) throws Exception {
        GetTopicStatsInfoRequestHeader header = new GetTopicStatsInfoRequestHeader();
        header.setTopic(topic);
        RemotingCommand request =
                RemotingCommand.createRequestCommand(RequestCode.GET_TOPIC_STATS_INFO, header);
        byte[] body = Calls.read(broker.getBrokerOuterAPI(), master, request, TIMEOUT_MS);
        return TopicStatsTable.decode(body, TopicStatsTable.class).getOffsetTable();
    }
}
