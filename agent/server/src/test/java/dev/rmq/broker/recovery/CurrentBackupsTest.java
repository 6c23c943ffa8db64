package dev.rmq.broker.recovery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.subscription.SubscriptionGroupManager;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

public class CurrentBackupsTest {
    @TempDir Path store;

    @Test
    public void rocketMqAloneForgetsTheNewestGroup() throws IOException {
        Files.writeString(Path.of(withTwoGroups().configFilePath()), "");
        assertFalse(restart().containsSubscriptionGroup("newest"));
    }

    @Test
    public void theNewestGroupSurvivesDamageToEachFileInTurn() throws IOException {
        SubscriptionGroupManager groups = withTwoGroups();
        for (String suffix : new String[] {"", ".bak", "", "", ".bak"}) {
            new CurrentBackups(groups).update();
            Files.writeString(Path.of(groups.configFilePath() + suffix), "{\"subscr");
            groups = restart();
            assertTrue(groups.containsSubscriptionGroup("newest"), suffix);
        }
    }

    @Test
    public void aChangeAfterTheFirstBackupIsCopied() throws IOException {
        SubscriptionGroupManager groups = withTwoGroups();
        CurrentBackups backups = new CurrentBackups(groups);
        backups.update();
        create(groups, "later");
        backups.update();
        Files.writeString(Path.of(groups.configFilePath()), "");
        assertTrue(restart().containsSubscriptionGroup("later"));
    }

    private SubscriptionGroupManager withTwoGroups() {
        SubscriptionGroupManager groups = restart();
        create(groups, "oldest");
        create(groups, "newest");
        return groups;
    }

    private static void create(SubscriptionGroupManager groups, String name) {
        SubscriptionGroupConfig group = new SubscriptionGroupConfig();
        group.setGroupName(name);
        groups.updateSubscriptionGroupConfig(group);
    }

    private SubscriptionGroupManager restart() {
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(store.toString());
        BrokerController broker =
                new BrokerController(
                        new BrokerConfig(),
                        new NettyServerConfig(),
                        new NettyClientConfig(),
                        config);
        assertTrue(broker.getSubscriptionGroupManager().load());
        return broker.getSubscriptionGroupManager();
    }
}
