package dev.rmq.broker.recovery;

import dev.rmq.agent.DurableFiles;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.config.StorePathConfigHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.Paths;

/** Flushes the file without which RocketMQ would take a power loss for a clean stop. */
@Since("5.0.0")
final class AbortFile {
    private AbortFile() {}

    static void install(BrokerController broker) throws IOException {
        DurableFiles.write(in(broker.getMessageStoreConfig().getStorePathRootDir()), new byte[0]);
    }

    static Path in(String storeRoot) {
        return Paths.get(StorePathConfigHelper.getAbortFile(storeRoot));
    }
}
