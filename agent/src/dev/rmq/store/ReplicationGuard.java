package dev.rmq.store;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.apache.rocketmq.broker.processor.PopBufferMergeService;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.FlushManager;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.hook.PutMessageHook;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/** Installs the replication guard in a broker that has loaded its store, but has not started it. */
final class ReplicationGuard {
    private ReplicationGuard() {}

    /** Looks everything up first, so that an incompatible broker stays unchanged. */
    static void install(BrokerController broker, QueueSeeds seeds)
            throws IOException, ReflectiveOperationException {
        CommitLog log = broker.getMessageStore().getCommitLog();
        DefaultMessageStore store = (DefaultMessageStore) log.getMessageStore();
        if (store.getHaService().getClass() != AutoSwitchHAService.class
                || !store.getMessageStoreConfig().isAllAckInSyncStateSet()) {
            throw new IllegalStateException("the broker has custom replication settings");
        }
        // Older versions identify replicas by their addresses.
        AutoSwitchHAService.class.getMethod("getLocalBrokerId");
        AutoSwitchHAService.class.getMethod("maybeShrinkSyncStateSet");
        Field ofStore = field(DefaultMessageStore.class, "haService");
        Field ofReplicas = field(ReplicasManager.class, "haService");
        Field ofLog = field(CommitLog.class, "flushManager");
        Field ofSchedule = field(BrokerController.class, "scheduleMessageService");
        GuardedHaService service = new GuardedHaService(broker, store, seeds);
        Object flush = failAfterDemotion(log.getFlushManager(), service);
        RouteKeeper routes = new RouteKeeper(broker, service);
        ReplicatedSchedule schedule = new ReplicatedSchedule(broker, service::awaitReplication);
        if (!schedule.load()) {
            throw new IllegalStateException("cannot load the progress of the delay levels");
        }
        RemotingServer server = broker.getRemotingServer();
        ExecutorService adminExecutor = server.getDefaultProcessorPair().getObject2();
        RetryProcessor retries =
                new RetryProcessor(
                        server.getProcessorPair(RequestCode.CONSUMER_SEND_MSG_BACK).getObject1(),
                        service);
        PopBufferMergeService popBuffer =
                broker.getPopMessageProcessor().getPopBufferMergeService();
        int maxCheckpoints = broker.getBrokerConfig().getPopCkMaxBufferSize();
        PendingCheckpoints checkpoints =
                new PendingCheckpoints(
                        service, () -> popBuffer.getBufferedCKSize() >= maxCheckpoints);
        List<PutMessageHook> hooks = backgroundWrites(broker, service);
        PowerLossCheck powerLoss = PowerLossCheck.of(broker);
        DurableIdentity identity =
                new DurableIdentity(store.getMessageStoreConfig().getStorePathBrokerIdentity());
        StoreRepair repair = new StoreRepair(store);
        repair.dropUnconfirmedEntries();
        repair.markQueuesUnflushed();

        for (RemotingServer each : Arrays.asList(server, broker.getFastRemotingServer())) {
            each.registerProcessor(
                    RequestCode.GET_TIMER_CHECK_POINT, service.timers, adminExecutor);
            retries.register(each);
            each.registerRPCHook(checkpoints);
        }
        broker.getBrokerOuterAPI().registerRPCHook(routes);
        broker.getBrokerOuterAPI().registerRPCHook(identity);
        broker.getBrokerOuterAPI()
                .registerRPCHook(
                        new IdentityCheck(
                                store.getMessageStoreConfig().getStorePathRootDir(),
                                new GroupPeers(broker)));
        broker.getBrokerOuterAPI().registerRPCHook(powerLoss);
        // A later hook replaces the topic of a delayed message.
        store.getPutMessageHookList().addAll(0, hooks);
        store.getPutMessageHookList().add(0, checkpoints);
        // A shutdown would wait 90 s for the thread that holds the checkpoints.
        popBuffer.setDaemon(true);
        ofSchedule.set(broker, schedule);
        ofReplicas.set(broker.getReplicasManager(), service);
        ofStore.set(store, service);
        ofLog.set(log, flush);

        // Coordinators read this key from the master before they elect early.
        Properties marker = new Properties();
        marker.setProperty("rmqReplicationGuard", "true");
        broker.getConfiguration().registerConfig(marker);
    }

    static List<PutMessageHook> backgroundWrites(BrokerController broker, Replication replication)
            throws ReflectiveOperationException {
        MessageStore store = broker.getMessageStore();
        Revival revival = new Revival(broker.getAckMessageProcessor());
        return Arrays.asList(
                new BackgroundWrites(
                        "PopReviveService_", revival::isStopped, store::putMessage, replication),
                new BackgroundWrites(
                        "TransactionalMessageCheckService",
                        () ->
                                !replication.isMaster()
                                        || broker.getTransactionalMessageCheckService().isStopped(),
                        store::putMessage,
                        replication));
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
                                : method.invoke(next, arguments);
        return Proxy.newProxyInstance(
                FlushManager.class.getClassLoader(), new Class<?>[] {FlushManager.class}, handler);
    }

    static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
