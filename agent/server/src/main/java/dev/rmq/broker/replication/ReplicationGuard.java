package dev.rmq.broker.replication;

import dev.rmq.broker.BrokerRepairs;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.PopBufferMergeService;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.FlushManager;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.hook.PutMessageHook;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/** Installs the replication guard in a broker that has loaded its store, but has not started it. */
@Since("5.1.4")
final class ReplicationGuard {
    private ReplicationGuard() {}

    static void install(BrokerController broker) throws IOException {
        CommitLog log = broker.getMessageStore().getCommitLog();
        DefaultMessageStore store = (DefaultMessageStore) log.getMessageStore();
        if (store.getHaService().getClass() != AutoSwitchHAService.class
                || !store.getMessageStoreConfig().isAllAckInSyncStateSet()) {
            throw new IllegalStateException(
                    "the broker has custom replication settings. To run without the guard, set"
                            + " rmqReplicationGuard=false beside them");
        }
        GuardedHaService service = new GuardedHaService(broker, store, new QueueSeeds(broker));
        Object flush = failAfterDemotion(log.getFlushManager(), service);
        RouteKeeper routes = new RouteKeeper(broker, service);
        ReplicatedSchedule schedule = new ReplicatedSchedule(broker, service::awaitReplication);
        if (!schedule.load()) {
            throw new IllegalStateException("cannot load the progress of the delay levels");
        }
        RemotingServer server = broker.getRemotingServer();
        ExecutorService adminExecutor = server.getDefaultProcessorPair().getObject2();

        PopBufferMergeService popBuffer =
                broker.getPopMessageProcessor().getPopBufferMergeService();
        int maxCheckpoints = broker.getBrokerConfig().getPopCkMaxBufferSize();
        PendingCheckpoints checkpoints =
                new PendingCheckpoints(
                        service, () -> popBuffer.getBufferedCKSize() >= maxCheckpoints);
        List<PutMessageHook> hooks = BackgroundWrites.ofServices(broker, service);
        StoreRepair repair = new StoreRepair(store);
        repair.dropUnconfirmedEntries();
        repair.markQueuesUnflushed();

        RetryProcessor.install(broker, service);
        for (RemotingServer each : Arrays.asList(server, broker.getFastRemotingServer())) {
            each.registerProcessor(
                    RequestCode.GET_TIMER_CHECK_POINT, service.timers, adminExecutor);

            each.registerRPCHook(checkpoints);
        }
        broker.getBrokerOuterAPI().registerRPCHook(routes);
        // A later hook replaces the topic of a delayed message.
        store.getPutMessageHookList().addAll(0, hooks);
        store.getPutMessageHookList().add(0, checkpoints);
        // A shutdown would wait 90 s for the thread that holds the checkpoints.
        popBuffer.setDaemon(true);
        Internals.write(broker, "broker.BrokerController#scheduleMessageService", schedule);
        Internals.write(
                broker.getReplicasManager(),
                "broker.controller.ReplicasManager#haService",
                service);
        Internals.write(store, "store.DefaultMessageStore#haService", service);
        Internals.write(log, "store.CommitLog#flushManager", flush);

        // Coordinators read this key from the master before they elect early.
        BrokerRepairs.publish(broker, "rmqReplicationGuard", "true");
    }

    /**
     * A broker that is demoted just after it admitted a message skips replication, and reports
     * success. The flush is the only step that such a message still passes.
     */
    private static Object failAfterDemotion(FlushManager next, GuardedHaService service) {
        InvocationHandler handler =
                (proxy, method, arguments) ->
                        method.getReturnType() == CompletableFuture.class && !service.isMaster()
                                ? CompletableFuture.completedFuture(
                                        PutMessageStatus.SERVICE_NOT_AVAILABLE)
                                : Internals.passOn(next, method, arguments);
        return Internals.implement(FlushManager.class, handler);
    }
}
