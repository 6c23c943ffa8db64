package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.rmq.install.Internals;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

public class GuardedHaServiceTest {
    @TempDir Path root;

    @Test
    @Timeout(120)
    public void reportsDoNotQueueUpWhileTheControllersAreUnreachable() throws Exception {
        GuardedHaService service = create();
        Semaphore started = new Semaphore(0);
        Semaphore answers = new Semaphore(0);
        AtomicInteger reports = new AtomicInteger();
        service.registerSyncStateSetChangedListener(proposal -> {
            reports.incrementAndGet();
            started.release();
            answers.acquireUninterruptibly();
        });

        service.notifySyncStateSetChanged(Collections.singleton(2L));
        service.maybeExpandInSyncStateSet(2L, 0);
        started.acquire();
        for (int acknowledgements = 0; acknowledgements < 1000; acknowledgements++) {
            service.maybeExpandInSyncStateSet(2L, 0);
        }

        answers.release(2000);
        ExecutorService queue =
                (ExecutorService)
                        Internals.read(
                                service, "store.ha.autoswitch.AutoSwitchHAService#executorService");
        queue.submit(queue::shutdown).get();
        assertEquals(2, reports.get());
    }

    private GuardedHaService create() throws Exception {
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(root.toString());
        BrokerConfig settings = new BrokerConfig();
        NettyServerConfig netty = new NettyServerConfig();
        RemotingServer server = new NettyRemotingServer(netty);
        server.registerDefaultProcessor(null, null);
        BrokerController broker =
                new BrokerController(settings, netty, new NettyClientConfig(), config) {
                    @Override
                    public RemotingServer getRemotingServer() {
                        return server;
                    }
                };

        DefaultMessageStore store =
                new DefaultMessageStore(config, null, null, settings, new ConcurrentHashMap<>());
        GuardedHaService service = new GuardedHaService(broker, store, null);
        service.setLocalBrokerId(1L);
        return service;
    }
}
