package dev.rmq.retention;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.alibaba.fastjson.JSON;

import org.apache.rocketmq.store.pop.AckMsg;
import org.apache.rocketmq.store.pop.BatchAckMsg;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/** Compares the holds with a list of the messages that each group still has to read. */
public class HoldsTest {
    private static final String[] TOPICS = {"orders", "eu_orders", "unread"};
    private static final String[] GROUPS = {"billing", "billing_eu", "filtering", "TOOLS_CONSUMER"};

    @Rule public final TemporaryFolder root = new TemporaryFolder();

    private FakeBroker broker;
    private Path file;
    private Releases releases;
    private Readers readers;
    private Backlogs backlogs;
    private long now;

    @Before
    public void start() throws IOException {
        broker = new FakeBroker();
        file = root.newFolder().toPath().resolve("rmq-releases");
        restart(true);
    }

    private void restart(boolean isNewStore) throws IOException {
        releases = new Releases(file, isNewStore);
        readers = new Readers(broker, releases, () -> now);
        backlogs = new Backlogs(broker, () -> now);
    }

    private long floor() {
        Map<String, Integer> topics = broker.topics();
        List<Hold> holds = backlogs.scan(readers.scan(topics), topics, broker.end);
        readers.broadcasts.addHolds(holds);
        return holds.stream().mapToLong(hold -> hold.position).min().orElse(Hold.NOTHING);
    }

    @Test
    public void theOldestHoldIsTheOldestMessageThatAGroupNeeds() throws IOException {
        for (int seed = 0; seed < 12; seed++) {
            start();
            new History(new Random(seed)).run("seed " + seed);
        }
    }

    private final class History {
        private final Random random;

        /** The positions that each reader has yet to consume, by {@code topic@group}. */
        private final Map<String, TreeSet<Long>> unread = new HashMap<>();

        private final Set<String> released = new HashSet<>();

        History(Random random) {
            this.random = random;
            broker.filtering.add("filtering");
            for (String topic : TOPICS) {
                broker.topics.put(topic, 1);
            }
        }

        void run(String name) throws IOException {
            for (int step = 0; step < 500; step++) {
                String group = GROUPS[random.nextInt(GROUPS.length)];
                String topic = TOPICS[random.nextInt(2)];
                int action = random.nextInt(100);
                if (action < 60) {
                    send(TOPICS[random.nextInt(TOPICS.length)]);
                } else if (action < 85) {
                    consume(group, topic);
                } else if (action < 88) {
                    broker.topics.merge(topic, 1, Integer::sum);
                } else if (action < 91) {
                    assertEquals(
                            unread.containsKey(topic + "@" + group), readers.release(group, topic));
                    released.add(topic + "@" + group);
                } else if (action < 93) {
                    broker.groups.remove(group);
                } else if (action < 96) {
                    restart(false);
                } else {
                    broker.start = Math.min(floor(), broker.end);
                    unread.values().forEach(positions -> positions.headSet(broker.start).clear());
                }
                // A queue's offset is stored before its first message can be deleted.
                floor();
                now += Backlogs.FIRST_COMMIT_MS + 1;
                assertEquals(name + ", step " + step, oldestNeeded(), floor());
            }
        }

        private void send(String topic) {
            long position = broker.append(topic, random.nextInt(broker.topics.get(topic)));
            unread.forEach((key, positions) -> {
                if (Readers.topic(key).equals(topic)
                        && broker.wants(Readers.group(key), position)) {
                    positions.add(position);
                }
            });
        }

        /** A group that joins starts at the end. Like a lite pull consumer, it commits no skip. */
        private void consume(String group, String topic) {
            String key = topic + "@" + group;
            boolean isNew = unread.putIfAbsent(key, new TreeSet<>()) == null;
            broker.groups.add(group);
            for (int queue = 0; queue < broker.topics.get(topic); queue++) {
                List<Long> positions = broker.queue(topic, queue);
                if (isNew || !broker.offsets.get(key).containsKey(queue)) {
                    broker.commit(group, topic, queue, isNew ? positions.size() : 0);
                }
                for (int offset = 0; offset < positions.size(); offset++) {
                    if (unread.get(key).contains(positions.get(offset))) {
                        if (random.nextInt(8) == 0) {
                            break;
                        }
                        unread.get(key).remove(positions.get(offset));
                        broker.commit(group, topic, queue, offset + 1);
                    }
                }
            }
            readers.onRequest(key, true);
            // It reads its other topics too, so none of them is unused.
            broker.subscriptions.put(group, new HashSet<>(Arrays.asList(TOPICS)));
            released.remove(key);
        }

        private long oldestNeeded() {
            long oldest = Hold.NOTHING;
            for (Map.Entry<String, TreeSet<Long>> reader : unread.entrySet()) {
                String group = Readers.group(reader.getKey());
                if (broker.groups.contains(group)
                        && !group.equals("TOOLS_CONSUMER")
                        && !released.contains(reader.getKey())
                        && !reader.getValue().isEmpty()) {
                    oldest = Math.min(oldest, reader.getValue().first());
                }
            }
            return oldest;
        }
    }

    @Test
    public void onlyAnUpgradeReleasesAGroupThatHasLostMessages() throws IOException {
        for (int i = 0; i < 6; i++) {
            broker.append("orders", 0);
        }
        broker.start = 2;
        broker.commit("abandoned", "orders", 0, 1);
        broker.commit("stopped", "orders", 0, 4);
        assertEquals("a new master can have older offsets", 2, floor());

        Files.write(file, new byte[0]);
        restart(false);
        assertEquals(2, floor());

        Files.delete(file);
        restart(false);
        assertEquals(4, floor());
        restart(false);
        assertEquals(4, floor());
        readers.onRequest("orders@abandoned", true);
        assertEquals(2, floor());
    }

    @Test
    public void aConnectedGroupReleasesATopicThatItsHeartbeatsOmit() {
        broker.commit("billing", "orders", 0, broker.append("orders", 0));
        broker.subscriptions.put("billing", Collections.singleton("%RETRY%billing"));
        assertEquals("it assigns its own queues", 0, floorAfter(2 * Readers.UNUSED_MS));

        broker.subscriptions.put("billing", Collections.singleton("invoices"));
        assertEquals(0, floorAfter(Readers.UNSUBSCRIBED_MS / 2));
        assertEquals(Hold.NOTHING, floorAfter(Readers.UNSUBSCRIBED_MS));
        broker.subscriptions.clear();
        assertEquals(Hold.NOTHING, floorAfter(1));
    }

    @Test
    public void aGroupBehindAProxyReleasesAnUnusedTopicWithoutRetries() {
        broker.commit("billing", "orders", 0, broker.append("orders", 0));
        broker.commit("billing", "%RETRY%billing_orders", 0, 0);
        broker.append("%RETRY%billing_orders", 0);
        floor();
        readers.onRequest("invoices@billing", true);
        assertEquals(0, floorAfter(Readers.UNUSED_MS + 1));

        broker.commit("billing", "%RETRY%billing_orders", 0, 1);
        assertEquals(Hold.NOTHING, floorAfter(1));
    }

    @Test
    public void aGroupIsReadingUntilItDisconnectsOrFallsSilent() {
        broker.commit("billing", "orders", 0, broker.append("orders", 0));
        floor();
        assertFalse(readers.isReading("billing", "orders"));

        broker.subscriptions.put("billing", Collections.singleton("orders"));
        assertTrue(readers.isReading("billing", "%RETRY%billing+orders"));
        assertFalse(readers.isReading("billing", "%DLQ%billing"));
        broker.subscriptions.clear();

        readers.onRequest("orders@billing", true);
        assertTrue(readers.isReading("billing", "orders"));
        floorAfter(1);
        assertTrue(readers.isReading("billing", "orders"));
        floorAfter(61_000);
        assertFalse(readers.isReading("billing", "orders"));
    }

    private long floorAfter(long millis) {
        now += millis;
        return floor();
    }

    @Test
    public void aDeletedGroupHoldsNothingUntilItReadsEvenIfItIsCreatedAgain() throws IOException {
        long position = broker.append("orders", 0);
        broker.append("%RETRY%billing+orders", 0);
        broker.append("%RETRY%billing", 0);
        broker.commit("billing", "orders", 0, 0);
        broker.commit("billing", "%RETRY%billing+orders", 0, 0);
        readers.onRequest("orders@billing", true);
        assertEquals(position, floor());

        readers.onDeleted("billing");
        restart(false);
        assertEquals(Hold.NOTHING, floor());
        readers.onRequest("orders@billing", true);
        assertEquals(position, floor());
    }

    @Test
    public void retriesHoldWithoutAnOffsetUntilTheirTopicIsReleased() {
        broker.groups.add("billing");
        broker.append("%RETRY%billing", 0);
        assertEquals(0, floor());

        broker.commit("billing", "orders", 0, broker.append("orders", 0));
        broker.commit("billing", "%RETRY%billing_orders", 0, 0);
        broker.append("%RETRY%billing_orders", 0);
        assertTrue(readers.release("billing", "orders"));
        assertEquals(Hold.NOTHING, floor());
    }

    @Test
    public void aReaderOfAnotherBrokerGroupHoldsNewQueuesFromTheirBeginning() {
        broker.append("orders", 0);
        readers.elsewhere = Collections.singleton("orders@billing");
        assertEquals(0, floor());
        assertFalse(broker.hasGroup("billing"));

        assertEquals(0, floorAfter(Backlogs.FIRST_COMMIT_MS));
        assertEquals(Collections.singletonMap(0, 0L), broker.offsets.get("orders@billing"));
    }

    @Test
    public void eachConnectedBroadcastConsumerHoldsFromItsLastPull() {
        for (int i = 0; i < 5; i++) {
            broker.append("orders", 0);
        }
        broker.broadcasts.put("caches", new HashSet<>(Arrays.asList("a:1", "a:2")));
        readers.broadcasts.onPull("orders@caches", "a:1", 0, 1);
        readers.broadcasts.onPull("orders@caches", "a:2", 0, 3);
        readers.broadcasts.onPull("orders@clustering", "a:2", 0, 0);
        assertEquals(1, floorAfter(Readers.UNUSED_MS));

        broker.broadcasts.get("caches").remove("a:1");
        assertEquals(1, floorAfter(1));
        assertEquals(3, floorAfter(Broadcasts.RECONNECT_MS));
    }

    @Test
    public void unreadDeadLettersAreCopiedOnceAndHoldNothing() {
        broker.groups.add("billing");
        for (int i = 0; i < 5; i++) {
            broker.append("%DLQ%billing", 0);
        }
        broker.append("%DLQ%deleted", 0);
        broker.commit("repair", "%DLQ%billing", 0, 1);
        assertEquals(Hold.NOTHING, floor());

        DeadLetters letters = new DeadLetters(broker);
        List<Long> copied = new ArrayList<>();
        for (long limit : new long[] {3, 3, 4}) {
            letters.scan(readers, readers.scan(broker.topics()), broker.topics.keySet());
            letters.copy(limit, position -> copied.add(position));
        }
        assertEquals(Arrays.asList(1L, 2L, 3L), copied);
        assertEquals(Collections.singletonMap("billing", 1L), letters.counts());

        assertTrue(readers.release("billing", "%DLQ%billing"));
        long later = broker.append("%DLQ%billing", 0);
        letters.scan(readers, readers.scan(broker.topics()), broker.topics.keySet());
        assertEquals(later, letters.oldest().position);
    }

    @Test
    public void aCheckpointHoldsItsMessagesUntilEachIsAcknowledged() {
        PopCheckPoint checkpoint = new PopCheckPoint();
        checkpoint.setTopic("orders");
        checkpoint.setCId("billing");
        checkpoint.setStartOffset(1);
        checkpoint.setPopTime(1234);
        checkpoint.setNum((byte) 4);
        for (int distance : new int[] {0, 2, 3, 5}) {
            checkpoint.addDiff(distance);
        }
        for (int i = 0; i < 8; i++) {
            broker.append("orders", 0);
        }
        PopCheckpoints checkpoints = new PopCheckpoints(broker, 8);
        checkpoints.add("ck", JSON.toJSONBytes(checkpoint));
        assertEquals(1, checkpoints.oldest("orders@billing"::equals).position);
        assertEquals(Hold.NOTHING, checkpoints.oldest(key -> false).position);

        AckMsg single = new AckMsg();
        single.setAckOffset(1);
        checkpoints.add("ack", acknowledgement(single, 999));
        assertEquals("another delivery", 1, checkpoints.oldest(key -> true).position);
        checkpoints.add("ack", acknowledgement(single, 1234));
        assertEquals(3, checkpoints.oldest(key -> true).position);

        BatchAckMsg batch = new BatchAckMsg();
        batch.setAckOffsetList(Arrays.asList(3L, 4L));
        checkpoints.add("bAck", acknowledgement(batch, 1234));
        assertEquals(6, checkpoints.oldest(key -> true).position);
    }

    private static byte[] acknowledgement(AckMsg message, long popTime) {
        message.setTopic("orders");
        message.setConsumerGroup("billing");
        message.setStartOffset(1);
        message.setPopTime(popTime);
        return JSON.toJSONBytes(message);
    }

    @Test
    public void copyingPausesAfterAPassThatFreedLittle() {
        for (int copiedPerFile : new int[] {50, 90}) {
            CopyBudget budget = new CopyBudget();
            long end = 1000;
            for (long start = 0; start < 1000; start += 100) {
                assertTrue(budget.allows(0));
                budget.onCopied(copiedPerFile);
                end += copiedPerFile;
                budget.onDeleted(start, start + 100, end, 0);
            }
            assertEquals(copiedPerFile == 50, budget.allows(0));
            assertTrue(budget.allows(CopyBudget.PAUSE_MS));
        }
    }
}
