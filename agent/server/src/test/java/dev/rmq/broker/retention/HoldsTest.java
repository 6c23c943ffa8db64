package dev.rmq.broker.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alibaba.fastjson2.JSON;

import dev.rmq.agent.json.Json;

import org.apache.rocketmq.store.pop.AckMsg;
import org.apache.rocketmq.store.pop.BatchAckMsg;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Compares the holds with a list of the messages that each group still has to read. */
public class HoldsTest {
    private static final String[] TOPICS = {"orders", "eu_orders", "unread"};
    private static final String[] GROUPS = {"billing", "billing_eu", "filtering", "TOOLS_CONSUMER"};

    @TempDir Path root;

    private FakeBroker broker;
    private Path file;
    private Releases releases;
    private Parts parts;
    private Activity activity;
    private Readers readers;
    private Backlogs backlogs;
    private long now;

    @BeforeEach
    public void start() throws IOException {
        broker = new FakeBroker();
        file = Files.createTempDirectory(root, "").resolve("rmq-releases");
        restart(true);
    }

    private void restart(boolean isNewStore) throws IOException {
        releases = new Releases(file, isNewStore, () -> now);
        parts = new Parts(broker, releases, () -> now);
        activity = parts.activity;
        readers = new Readers(broker, releases, activity, parts.groups, () -> now);
        backlogs = new Backlogs(broker, releases, activity, () -> now);
    }

    private List<Hold> holds() {
        Map<String, Integer> topics = broker.topics();
        activity.forgetOld();
        List<Hold> holds =
                backlogs.scan(readers.scan(topics), readers.elsewhere, topics, broker.end);
        activity.broadcasts.addHolds(holds, readers::canHold);
        holds.sort(Comparator.comparingLong(hold -> hold.position));
        releases.save();
        return holds;
    }

    private long floor() {
        List<Hold> holds = holds();
        return holds.isEmpty() ? Hold.NOTHING : holds.get(0).position;
    }

    /** Returns the floor of a broker that is about to reject messages. */
    private long floorWhenFullAfter(long millis) {
        now += millis;
        holds().stream().limit(1).forEach(readers::releaseLapsed);
        return floor();
    }

    private void release(String key) {
        readers.release(key, readers.offsets(), Releases.BY_COMMAND);
        releases.save();
    }

    private String lastRelease() {
        Json last = releases.events().get(releases.events().size() - 1);
        return last.get("cause").text("") + " " + last.get("messages");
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
            broker.addresses.put("filtering", Collections.singleton("a:1"));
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
                    if (readers.offsets().containsKey(topic + "@" + group)) {
                        release(topic + "@" + group);
                    }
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
                assertEquals(oldestNeeded(), floor(), name + ", step " + step);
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
            activity.onPop(topic, group, false);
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
        assertEquals(2, floorWhenFullAfter(0), "a new master can have older offsets");

        Files.write(file, new byte[0]);
        restart(false);
        assertEquals(2, floorWhenFullAfter(0));

        Files.delete(file);
        restart(false);
        assertEquals(2, floor(), "there is still room");
        restart(false);
        assertEquals(4, floorWhenFullAfter(0));
        assertEquals("abandoned 4", lastRelease());
        restart(false);
        assertEquals(4, floor());
        activity.onPop("orders", "abandoned", false);
        assertEquals(2, floor());
    }

    @Test
    public void aConnectedGroupReleasesATopicThatItsHeartbeatsOmit() {
        broker.commit("billing", "orders", 0, broker.append("orders", 0));
        broker.subscriptions.put("billing", Collections.singleton("%RETRY%billing"));
        assertEquals(0, floorWhenFullAfter(2 * Readers.UNUSED_MS), "it assigns its own queues");

        broker.subscriptions.put("billing", Collections.singleton("invoices"));
        assertEquals(0, floorWhenFullAfter(Readers.UNSUBSCRIBED_MS / 2));
        assertEquals(0, floorAfter(Readers.UNSUBSCRIBED_MS), "there is still room");
        assertEquals(Hold.NOTHING, floorWhenFullAfter(0));
        assertEquals("unsubscribed 1", lastRelease());
        broker.subscriptions.clear();
        assertEquals(Hold.NOTHING, floorAfter(1));
    }

    @Test
    public void aGroupBehindAProxyReleasesAnUnusedTopicWithoutRetries() {
        broker.commit("billing", "orders", 0, broker.append("orders", 0));
        broker.commit("billing", "%RETRY%billing_orders", 0, 0);
        broker.append("%RETRY%billing_orders", 0);
        floor();
        now += Readers.UNUSED_MS;
        activity.onPop("invoices", "billing", false);
        assertEquals(0, floorWhenFullAfter(1));

        broker.commit("billing", "%RETRY%billing_orders", 0, 1);
        assertEquals(Hold.NOTHING, floorWhenFullAfter(1));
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

        activity.onPop("orders", "billing", false);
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
        activity.onPop("orders", "billing", false);
        assertEquals(position, floor());

        readers.onDeleted("billing");
        restart(false);
        assertEquals("deleted 1", lastRelease());
        assertEquals(Hold.NOTHING, floor());
        activity.onPop("orders", "billing", false);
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
        release("orders@billing");
        assertEquals("command 2", lastRelease());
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
        broker.addresses.put("caches", new HashSet<>(Arrays.asList("a:1", "a:2")));
        activity.onHeartbeat("caches", "a:1", true);
        activity.onHeartbeat("caches", "a:2", true);
        activity.onPull("orders", "caches", "a:1", 0, 1);
        activity.onPull("orders", "caches", "a:2", 0, 3);
        activity.onPull("orders", "clustering", "a:2", 0, 0);
        assertEquals(1, floorAfter(2 * Broadcasts.RECONNECT_MS));

        broker.addresses.get("caches").remove("a:1");
        assertEquals(1, floorAfter(1));
        assertEquals(3, floorAfter(Broadcasts.RECONNECT_MS));
    }

    @Test
    public void aBroadcastConsumerChangesNothingAboutAStoppedGroup() {
        broker.append("invoices", 0);
        broker.commit("billing", "orders", 0, 0);
        long position = broker.append("orders", 0);
        floor();

        broker.filtering.add("billing");
        broker.addresses.put("billing", Collections.singleton("a:1"));
        broker.subscriptions.put("billing", Collections.singleton("invoices"));
        activity.onHeartbeat("billing", "a:1", true);
        activity.onPull("orders", "billing", "a:1", 0, 1);
        assertEquals(position, floorWhenFullAfter(2 * Readers.UNSUBSCRIBED_MS));
        assertFalse(readers.isReading("billing", "orders"));

        release("orders@billing");
        activity.onPull("orders", "billing", "a:1", 0, 1);
        assertEquals(Hold.NOTHING, floor());
    }

    @Test
    public void onlyAnAddedQueueIsHeldForAConnectedGroupThatNeverReadsIt() throws IOException {
        broker.topics.put("orders", 3);
        long unassigned = broker.append("orders", 1);
        broker.append("orders", 2);
        floor();
        broker.commit("billing", "orders", 0, 0);
        broker.addresses.put("billing", Collections.singleton("a:1"));
        activity.onPull("orders", "billing", "a:1", 2, 1);
        assertEquals(unassigned, floor());
        assertEquals(Hold.NOTHING, floorAfter(Backlogs.FIRST_COMMIT_MS));
        assertEquals(-1, broker.offset("billing", "orders", 1));
        assertEquals(1, broker.offset("billing", "orders", 2), "it has started at the end");

        restart(false);
        assertEquals(Hold.NOTHING, floor());
        broker.topics.put("orders", 4);
        long added = broker.append("orders", 3);
        floor();
        assertEquals(added, floorAfter(Backlogs.FIRST_COMMIT_MS));
        activity.onPull("orders", "billing", "a:1", 1, 0);
        assertEquals(unassigned, floor());
    }

    @Test
    public void aStalledQueueIsReleasedUntilItsOffsetMoves() throws IOException {
        broker.commit("cache", "orders", 0, 0);
        broker.append("orders", 0);
        long second = broker.append("orders", 0);
        floor();
        assertEquals(-1, backlogs.release("orders@cache", true));

        floorAfter(Backlogs.STALLED_MS);
        assertEquals(2, backlogs.release("orders@cache", true));
        releases.save();
        restart(false);
        activity.onPull("orders", "cache", "a:1", 0, 2);
        assertEquals(Hold.NOTHING, floor());
        broker.commit("cache", "orders", 0, 1);
        assertEquals(second, floor());
    }

    @Test
    public void aNewPatternReleasesItsGroupsOnceUnlessTheyAreDeclared() throws IOException {
        broker.commit("anonymous_a", "orders", 0, 0);
        broker.commit("anonymous_b", "orders", 0, 1);
        broker.append("orders", 0);
        long second = broker.append("orders", 0);
        assertEquals(0, floor());

        for (int start = 0; start < 2; start++) {
            restart(false);
            parts.groups.rules = new GroupRules("transient anonymous_*\nheld anonymous_b\n");
            assertEquals(second, floor());
            assertEquals(1, releases.events().size());
            assertEquals("transient 2", lastRelease());
        }
    }

    @Test
    public void onlySystemTransientAndExistingGroupsAreCreatedOnFirstUse() {
        Groups groups = parts.groups;
        groups.rules = new GroupRules("transient anonymous_*\ntransient once\nheld anonymous_b");
        groups.onPeers(new HashSet<>(Arrays.asList("billing", "leaving")));
        groups.onDeleted("leaving");
        String created = "CID_DefaultHeartBeatSyncerTopic anonymous_a billing once rmq-sample-app";
        for (String name : (created + " anonymous_b anonymous_@ leaving once2 typo").split(" ")) {
            if (!groups.admit(name)) {
                groups.onRejected(name);
            }
        }
        assertEquals(created, String.join(" ", new TreeSet<>(broker.groups)));

        broker.groups.add("once2");
        assertEquals("anonymous_b leaving typo", String.join(" ", groups.rejected().keySet()));
    }

    @Test
    public void onlyATransientGroupIsRemovedAfterAWeekWithoutConsumers() throws IOException {
        broker.commit("billing", "orders", 0, broker.append("orders", 0));
        broker.groups.addAll(Arrays.asList("rmq-sample-a", "rmq-sample-b"));
        broker.addresses.put("rmq-sample-b", Collections.singleton("a:1"));
        for (int day = 0; day < 7; day++) {
            assertEquals(3, broker.groups.size());
            restart(false);
            for (long millis : new long[] {0, Groups.REMOVAL_MS / 7}) {
                floorAfter(millis);
                parts.groups.update(readers.holding);
            }
            releases.save();
        }
        assertEquals("[billing, rmq-sample-b]", new TreeSet<>(broker.groups).toString());
        assertEquals(Long.valueOf(0), releases.idleSince.get("billing"));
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

        releases.offsets.put("%DLQ%billing@billing", 5L);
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
        PopCheckpoints checkpoints = new PopCheckpoints(broker, 8, 0);
        checkpoints.add("ck", JSON.toJSONBytes(checkpoint));
        assertEquals(1, oldest(checkpoints, "orders@billing"::equals));
        assertEquals(Hold.NOTHING, oldest(checkpoints, key -> false));

        AckMsg single = new AckMsg();
        single.setAckOffset(1);
        checkpoints.add("ack", acknowledgement(single, 999));
        assertEquals(1, oldest(checkpoints, key -> true), "another delivery");
        checkpoints.add("ack", acknowledgement(single, 1234));
        assertEquals(3, oldest(checkpoints, key -> true));

        BatchAckMsg batch = new BatchAckMsg();
        batch.setAckOffsetList(Arrays.asList(3L, 4L));
        checkpoints.add("bAck", acknowledgement(batch, 1234));
        assertEquals(6, oldest(checkpoints, key -> true));
    }

    private static long oldest(PopCheckpoints checkpoints, Predicate<String> isHolding) {
        List<Hold> holds = new ArrayList<>();
        checkpoints.sort(isHolding, holds, new ArrayList<>());
        return holds.get(0).position;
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
