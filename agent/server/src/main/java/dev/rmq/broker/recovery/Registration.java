package dev.rmq.broker.recovery;

import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.out.BrokerOuterAPI;
import org.apache.rocketmq.store.config.MessageStoreConfig;

import java.io.IOException;

/** The checks that a broker passes before it registers with the controllers. */
@Since("5.1.4")
final class Registration {
    private Registration() {}

    static void install(BrokerController broker) throws IOException {
        MessageStoreConfig config = broker.getMessageStoreConfig();
        BrokerOuterAPI client = broker.getBrokerOuterAPI();
        PowerLossCheck powerLoss = PowerLossCheck.of(broker);
        client.registerRPCHook(new DurableIdentity(config.getStorePathBrokerIdentity()));
        client.registerRPCHook(
                new IdentityCheck(config.getStorePathRootDir(), new GroupPeers(broker)));
        client.registerRPCHook(powerLoss);
    }
}
