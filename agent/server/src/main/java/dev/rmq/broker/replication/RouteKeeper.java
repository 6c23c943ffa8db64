package dev.rmq.broker.replication;

import dev.rmq.install.RequestHook;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.GetBrokerMemberGroupResponseBody;

import java.util.concurrent.TimeUnit;

/**
 * Keeps a demoted master in the routes until its successor has replaced it there.
 *
 * <p>Its registration as a replica would leave the routes without a master. A Go producer that
 * fetches such a route fails every send for 30 s.
 */
final class RouteKeeper implements RequestHook {
    /** The waiting threads also send the heartbeats, which controllers expect within 10 s. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(6);

    private static final int POLL_MS = 50;
    private static final int REQUEST_TIMEOUT_MS = 1000;

    private final BrokerController broker;
    private final GuardedHaService service;
    private final RemotingClient client;
    private volatile boolean isRegisteredAsMaster;

    RouteKeeper(BrokerController broker, GuardedHaService service) {
        this.broker = broker;
        this.service = service;
        client = broker.getBrokerOuterAPI().getRemotingClient();
    }

    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        int code = request.getCode();
        if (code != RequestCode.REGISTER_BROKER && code != RequestCode.UNREGISTER_BROKER) {
            return;
        }
        if (service.isMaster()) {
            isRegisteredAsMaster = true;
        } else if (isRegisteredAsMaster) {
            awaitSuccessor();
        }
    }

    private synchronized void awaitSuccessor() {
        long start = System.nanoTime();
        try {
            for (String nameServer : client.getAvailableNameSrvList()) {
                while (isRegisteredAsMaster
                        && !service.isMaster()
                        && System.nanoTime() - start < MAX_WAIT_NANOS
                        && isMasterAt(nameServer)) {
                    Thread.sleep(POLL_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (service.isMaster()) {
            throw new IllegalStateException("this registration is outdated: the broker is master");
        }
        isRegisteredAsMaster = false;
    }

    /** Returns false if the name server does not respond: clients get no route from it either. */
    private boolean isMasterAt(String nameServer) throws InterruptedException {
        RemotingCommand request =
                RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_MEMBER_GROUP, null);
        request.addExtField("clusterName", broker.getBrokerConfig().getBrokerClusterName());
        request.addExtField("brokerName", broker.getBrokerConfig().getBrokerName());
        try {
            byte[] body = client.invokeSync(nameServer, request, REQUEST_TIMEOUT_MS).getBody();
            GetBrokerMemberGroupResponseBody group =
                    RemotingSerializable.decode(body, GetBrokerMemberGroupResponseBody.class);
            String master = group.getBrokerMemberGroup().getBrokerAddrs().get(MixAll.MASTER_ID);
            return broker.getBrokerAddr().equals(master);
        } catch (RemotingException | RuntimeException e) {
            return false;
        }
    }
}
