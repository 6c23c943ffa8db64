package dev.rmq.broker.recovery;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.message.MessageVersion;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MessageExtEncoder;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.stats.BrokerStatsManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/** RocketMQ encodes the messages, and recovers the log. */
public class TornMessageTest {
    private static final int FILE_BYTES = 4096;

    @TempDir Path root;

    private final Properties config = new Properties();
    private final Random random = new Random(1);
    private Path file;

    @BeforeEach
    public void createLog() throws IOException {
        config.setProperty("storePathRootDir", root.toString());
        config.setProperty("brokerRole", "SLAVE");
        file = Files.createDirectory(root.resolve("commitlog")).resolve("0".repeat(20));
        Files.write(file.resolveSibling("%020d".formatted(FILE_BYTES)), new byte[FILE_BYTES]);
    }

    @Test
    public void erasesTheLastMessageWhereverItIsCutAndNeverAWholeOne() throws IOException {
        for (int round = 0; round < 24; round++) {
            byte[] first = encode("a\1b\2");
            byte[] last =
                    encode(round % 3 == 0 ? "" : "k\1" + "v".repeat(round % 3 * 253 - 253) + "\2");
            for (int cut = 8; cut <= last.length; cut++) {
                byte[] log = write(first, Arrays.copyOf(last, cut));
                TornMessage.install(config);
                boolean isWhole =
                        Arrays.equals(last, Arrays.copyOf(Arrays.copyOf(last, cut), last.length));
                assertArrayEquals(
                        isWhole ? log : Arrays.copyOf(first, FILE_BYTES),
                        Files.readAllBytes(file),
                        round + " at " + cut);
            }
        }
    }

    @Test
    public void rocketMqAloneKeepsAMessageWithoutItsProperties() throws Exception {
        byte[] first = encode("a\1b\2");
        byte[] last = encode("TIMER_OUT_MS\1" + "1234\2");
        write(first, Arrays.copyOf(last, last.length - 10));
        assertEquals(first.length + last.length, recoveredLength());
        TornMessage.install(config);
        assertEquals(first.length, recoveredLength());
    }

    @Test
    public void aMasterIsCheckedOnlyAfterAnUncleanStopAndNotByOldVersions() throws IOException {
        config.setProperty("brokerRole", "SYNC_MASTER");
        byte[] log = write(encode("k\1v\0"), new byte[0]);
        TornMessage.install(config);
        assertArrayEquals(log, Files.readAllBytes(file));
        Files.createFile(root.resolve("abort"));
        TornMessage.check(config, false);
        assertArrayEquals(log, Files.readAllBytes(file));
        TornMessage.install(config);
        assertArrayEquals(new byte[FILE_BYTES], Files.readAllBytes(file));
    }

    private byte[] write(byte[] first, byte[] last) throws IOException {
        byte[] log = ByteBuffer.allocate(FILE_BYTES).put(first).put(last).array();
        Files.write(file, log);
        return log;
    }

    private byte[] encode(String properties) {
        MessageExtBrokerInner message = new MessageExtBrokerInner();
        boolean hasLongTopic = random.nextBoolean();
        message.setTopic(hasLongTopic ? "t".repeat(130) : "orders");
        message.setVersion(
                hasLongTopic
                        ? MessageVersion.MESSAGE_VERSION_V2
                        : MessageVersion.MESSAGE_VERSION_V1);
        message.setBody(new byte[random.nextInt(9)]);
        message.setBodyCRC(UtilAll.crc32(message.getBody()));
        message.setPropertiesString(properties);
        message.setStoreHost(new InetSocketAddress("127.0.0.1", 1));
        message.setBornHost(message.getStoreHost());
        if (random.nextBoolean()) {
            message.setBornHost(new InetSocketAddress("::1", 1));
            message.setBornHostV6Flag();
        }
        MessageExtEncoder encoder = new MessageExtEncoder(new MessageStoreConfig());
        encoder.encode(message);
        ByteBuffer encoded = encoder.getEncoderBuffer();
        byte[] bytes = new byte[encoded.getInt(0)];
        encoded.get(0, bytes);
        return bytes;
    }

    private long recoveredLength() throws Exception {
        MessageStoreConfig settings = new MessageStoreConfig();
        settings.setStorePathRootDir(root.toString());
        settings.setMappedFileSizeCommitLog(FILE_BYTES);
        settings.setMaxHashSlotNum(100);
        settings.setMaxIndexNum(100);
        settings.setHaListenPort(0);
        BrokerStatsManager stats = new BrokerStatsManager("cluster", false);
        DefaultMessageStore store =
                new DefaultMessageStore(
                        settings, stats, null, new BrokerConfig(), new ConcurrentHashMap<>());
        store.load();
        long length = store.getMaxPhyOffset();
        store.start();
        store.shutdown();
        return length;
    }
}
