package dev.rmq.broker.forward;

import dev.rmq.agent.Pod;
import dev.rmq.agent.ha.Relay;
import dev.rmq.broker.BrokerRepairs;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.longpolling.ManyPullRequest;
import org.apache.rocketmq.broker.longpolling.PullRequest;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Installs {@code broker.rollout.forward} in a broker. */
@Since("5.1.4")
final class Forwarding implements LocalBroker {
    private final BrokerController broker;
    private final MessageStore store;
    private final MessageStoreConfig config;
    private final Map<?, ?> longPolls;

    /** The last epoch in which this broker accepted sends, or gave up waiting for replicas. */
    private volatile long settledEpoch = -1;

    private long waitingEpoch = -1;
    private long waitingSince;

    private Forwarding(BrokerController broker) {
        longPolls =
                Internals.read(
                        broker.getPullRequestHoldService(),
                        "broker.longpolling.PullRequestHoldService#pullRequestTable");
        this.broker = broker;
        store = broker.getMessageStore();
        config = broker.getMessageStoreConfig();
    }

    static void install(BrokerController broker) {
        // RocketMQ may have saved the key in the previous run.
        BrokerRepairs.publish(broker, Relay.STOPPING_KEY, "false");
        List<RemotingServer> servers =
                Arrays.asList(broker.getRemotingServer(), broker.getFastRemotingServer());
        // The broker's own client would replace each signature with the administrator's.
        NettyRemotingClient unsigned = new NettyRemotingClient(broker.getNettyClientConfig());
        Relay.INSTALLED.set(Forwarder.install(new Forwarding(broker), unsigned, servers));
    }

    @Override
    public void announceStop() {
        BrokerRepairs.publish(broker, Relay.STOPPING_KEY, "true");
    }

    @Override
    public List<String> peers() throws IOException {
        return Pod.AGENT.group().peers().stream()
                .map(peer -> peer.address)
                .collect(Collectors.toList());
    }

    @Override
    public boolean isAwaitingReplicas() {
        long epoch = store.getStateMachineVersion();
        if (epoch == settledEpoch || config.getBrokerRole() == BrokerRole.SLAVE) {
            return false;
        }
        synchronized (this) {
            if (epoch != waitingEpoch) {
                waitingEpoch = epoch;
                waitingSince = System.nanoTime();
            }
            if (lacksReplicas() && System.nanoTime() - waitingSince < Forwarder.MAX_HOLD_NANOS) {
                return true;
            }
            settledEpoch = epoch;
            return false;
        }
    }

    private boolean lacksReplicas() {
        return store.getHaService().inSyncReplicasNums(0) < config.getMinInSyncReplicas();
    }

    /** Ended transactions are recorded every 3 s. The successor would commit the rest again. */
    @Override
    public void flush() {
        Object transactions = broker.getTransactionalMessageService();
        if (transactions instanceof TransactionalMessageServiceImpl) {
            BrokerConfig settings = broker.getBrokerConfig();
            int interval = settings.getTransactionOpBatchInterval();
            settings.setTransactionOpBatchInterval(0);
            try {
                ((TransactionalMessageServiceImpl) transactions).batchSendOpMessage();
            } finally {
                settings.setTransactionOpBatchInterval(interval);
            }
        }
    }

    /** RocketMQ's {@code notifyMasterOnline} does the same, but logs each request's signature. */
    @Override
    public void endLongPolls() {
        for (Object queue : longPolls.values()) {
            List<PullRequest> polls = ((ManyPullRequest) queue).cloneListAndClear();
            if (polls == null) {
                continue;
            }
            for (PullRequest poll : polls) {
                broker.getPullMessageProcessor()
                        .executeRequestWhenWakeup(
                                poll.getClientChannel(), poll.getRequestCommand());
            }
        }
    }
}
