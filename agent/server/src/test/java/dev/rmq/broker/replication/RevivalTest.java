package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.install.Internals;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.AckMessageProcessor;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

public class RevivalTest {
    @TempDir Path store;

    @Test
    @SuppressWarnings("unchecked")
    public void aDemotionForgetsTheInterruptedCheckpoint() throws ReflectiveOperationException {
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(store.toString());
        BrokerController broker =
                new BrokerController(
                        new BrokerConfig(),
                        new NettyServerConfig(),
                        new NettyClientConfig(),
                        config);
        AckMessageProcessor processor = broker.getAckMessageProcessor();
        PopReviveService service = processor.getPopReviveServices()[3];
        Map<PopCheckPoint, Object> inFlight =
                (Map<PopCheckPoint, Object>)
                        Internals.read(
                                service,
                                "broker.processor.PopReviveService#inflightReviveRequestMap");
        inFlight.put(new PopCheckPoint(), null);
        Revival revival = new Revival(processor);

        String name = Thread.currentThread().getName();
        Thread.currentThread().setName(service.getServiceName());
        try {
            processor.setPopReviveServiceStatus(true);
            assertFalse(revival.isStopped());
            assertEquals(1, inFlight.size());

            processor.setPopReviveServiceStatus(false);
            assertTrue(revival.isStopped());
            assertEquals(0, inFlight.size());
        } finally {
            Thread.currentThread().setName(name);
        }
    }
}
