package dev.rmq.store;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.FlushManager;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/** Installs the replication guard in a broker that has loaded its store, but has not started it. */
final class ReplicationGuard {
    private ReplicationGuard() {}

    /** Looks everything up first, so that an incompatible broker stays unchanged. */
    static void install(BrokerController broker) throws ReflectiveOperationException {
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
        GuardedHaService service = new GuardedHaService(broker, store);
        Object flush = failAfterDemotion(log.getFlushManager(), service);
        RouteKeeper routes = new RouteKeeper(broker, service);
        RemotingServer server = broker.getRemotingServer();
        RemotingServer fastServer = broker.getFastRemotingServer();
        Pair<NettyRequestProcessor, ExecutorService> admin = server.getDefaultProcessorPair();
        ReplicatedProgress progress =
                new ReplicatedProgress(admin.getObject1(), service::awaitReplication);

        for (int code : ReplicatedProgress.REQUESTS) {
            server.registerProcessor(code, progress, admin.getObject2());
            fastServer.registerProcessor(code, progress, admin.getObject2());
        }
        broker.getBrokerOuterAPI().registerRPCHook(routes);
        store.getPutMessageHookList().add(0, new TransactionCheckStop(service));
        // A later hook replaces the topic of a delayed message.
        store.getPutMessageHookList().add(0, new ReplicatedRetries(store.getMessageStoreConfig()));
        ofReplicas.set(broker.getReplicasManager(), service);
        ofStore.set(store, service);
        ofLog.set(log, flush);

        // Coordinators read this key from the master before they elect early.
        Properties marker = new Properties();
        marker.setProperty("rmqReplicationGuard", "true");
        broker.getConfiguration().registerConfig(marker);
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
