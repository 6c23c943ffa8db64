package dev.rmq.broker.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.json.Json;
import dev.rmq.broker.retention.ModelBroker.Defect;
import dev.rmq.broker.retention.ModelBroker.Message;
import dev.rmq.broker.retention.ModelConsumer.Client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Crosses misbehaving consumers with dead letters, timers, other data and failovers on a small
 * disk. No held message may be lost, and sends must resume once all consumers work.
 */
public class FullDiskTest {
    private static final int SEEDS = Integer.getInteger("rmq.simulation.scale", 1) * 60;
    private static final String[] TOPICS = {"orders", "payments"};
    private static final int PER_SECOND = 4;

    /** After the repair, every send must succeed for {@link #STEADY_S} within this time. */
    private static final int RECOVERY_S = 2400;

    private static final int STEADY_S = 200;

    @TempDir Path root;

    private enum Fault {
        NONE,
        FAILS,
        STOPS,
        /** It stops, and a broadcast consumer uses its name. */
        IS_BROADCAST,
        NEVER_COMMITS,
        READS_SOME_QUEUES,
        /** It fails, and returns as another client. */
        CHANGES_CLIENT,
        /** It has a transient group, and never returns. */
        LEAVES
    }

    @Test
    public void nothingIsLostAndSendsResume() throws IOException {
        Integer only = Integer.getInteger("rmq.simulation.seed");
        int filled = 0;
        for (int seed = 0; seed < (only == null ? SEEDS : 1); seed++) {
            Run run = new Run(only == null ? seed : only, Defect.NONE);
            run.addRandomConsumers();
            run.run();
            filled += run.rejected > 0 ? 1 : 0;
        }
        assertTrue(only != null || filled > SEEDS / 2, "only " + filled + " disks filled up");
    }

    @Test
    public void theModelFindsTheFaultsOfAWeakerCleaner() throws IOException {
        Run failing = new Run(1, Defect.NO_RESERVE);
        failing.add(Fault.FAILS, Client.JAVA_PUSH, TOPICS[0]);
        String error = assertThrows(AssertionError.class, failing::run).getMessage();
        assertTrue(error.contains("sends have not resumed"), error);

        Run broadcast = new Run(1, Defect.BROADCAST_RELEASES);
        broadcast.add(Fault.IS_BROADCAST, Client.JAVA_PUSH, TOPICS[0]);
        error = assertThrows(AssertionError.class, broadcast::run).getMessage();
        assertTrue(error.contains("lacks message"), error);
    }

    @Test
    public void aFailingConsumerFillsTheDiskLikeAStoppedOneFromHalfOfTheRoom() throws IOException {
        for (Client client : Arrays.asList(Client.JAVA_PUSH, Client.GO_PUSH, Client.GRPC)) {
            Run run = new Run(1, Defect.NONE);
            run.add(Fault.FAILS, client, TOPICS[0]).isFailing = true;
            while (run.rejected == 0) {
                run.step();
            }
            long room = run.broker.parts.admission.room.disk.room() / ModelBroker.MESSAGE;
            assertTrue(run.sent.size() > room * 2 / 5, client + ": " + run.sent.size());

            for (int second = 0; second < 3600; second++) {
                run.step();
            }
            long percent = run.broker.highestUsage * 100 / ModelBroker.DISK;
            assertTrue(percent <= 91, client + ": " + percent);
        }
    }

    @Test
    public void onlyTheOldestHoldersConsumersSendIntoTheReserve() throws IOException {
        Run run = new Run(1, Defect.NONE);
        ModelConsumer holder = run.add(Fault.NEVER_COMMITS, Client.LITE_PULL, TOPICS[0]);
        ModelConsumer other = run.add(Fault.NONE, Client.GRPC, TOPICS[0]);
        holder.commits = false;
        while (run.rejected == 0) {
            run.step();
        }
        assertEquals(null, run.broker.send("invoices", 0, "proxy", other.group));
        assertEquals(null, run.broker.send("invoices", 0, "proxy", holder.group));
        assertEquals(null, run.broker.send(TOPICS[0], 0, holder.group, ""));
        int admitted = 0;
        while (run.broker.send("invoices", 0, holder.group, "") != null) {
            admitted++;
        }
        long free = ModelBroker.DISK * 99 / 100 - run.broker.usage();
        assertTrue(admitted > 50 && free >= run.fileSize, admitted + " sends leave " + free);
    }

    private final class Run {
        final ModelBroker broker;
        final long fileSize;
        final List<Message> sent = new ArrayList<>();
        int rejected;

        private final int seed;
        private final Random random;
        private final List<ModelConsumer> consumers = new ArrayList<>();
        private final List<Fault> faults = new ArrayList<>();
        private final List<Message> timers = new ArrayList<>();
        private final Set<Integer> letters = new HashSet<>();
        private boolean isProducing = true;

        Run(int seed, Defect defect) throws IOException {
            this.seed = seed;
            random = new Random(seed * 7919L);
            fileSize = random.nextBoolean() ? ModelBroker.DISK / 20 : ModelBroker.DISK / 80;
            broker =
                    new ModelBroker(
                            Files.createTempDirectory(root, "").resolve("file"), fileSize, defect);
            broker.otherData = random.nextInt((int) ModelBroker.DISK / 5);
            broker.groups.add("gone");
            for (String topic : TOPICS) {
                broker.topics.put(topic, ModelConsumer.QUEUES);
            }
            broker.step();
        }

        void addRandomConsumers() {
            boolean hasForwarder = false;
            for (int count = 1 + random.nextInt(4); count > 0; count--) {
                Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
                Client client = Client.values()[random.nextInt(Client.values().length)];
                boolean assigns = fault == Fault.NEVER_COMMITS || fault == Fault.READS_SOME_QUEUES;
                ModelConsumer consumer =
                        add(fault, assigns ? Client.LITE_PULL : client, TOPICS[random.nextInt(2)]);
                consumer.hasPoison = random.nextInt(3) == 0 && fault != Fault.CHANGES_CLIENT;
                // Together, two of them would write more than they free.
                consumer.forwards =
                        !hasForwarder && fault != Fault.NEVER_COMMITS && random.nextInt(3) == 0;
                hasForwarder |= consumer.forwards;
            }
        }

        ModelConsumer add(Fault fault, Client client, String topic) {
            String group = (fault == Fault.LEAVES ? "anonymous_" : "group") + consumers.size();
            ModelConsumer consumer = new ModelConsumer(broker, random, group, topic, client);
            consumer.assignedQueues = fault == Fault.READS_SOME_QUEUES ? 1 : ModelConsumer.QUEUES;
            consumer.step();
            consumers.add(consumer);
            faults.add(fault);
            return consumer;
        }

        void run() throws IOException {
            pass(90);
            for (int i = 0; i < consumers.size(); i++) {
                begin(faults.get(i), consumers.get(i));
            }
            pass(400 + random.nextInt(400));
            if (rejected > 0 && random.nextInt(4) == 0) {
                // The deletions of the first rounds must make room for everything else.
                broker.otherData += ModelBroker.DISK * random.nextInt(3) / 100;
            }
            for (int i = 0; i < consumers.size(); i++) {
                repair(faults.get(i), consumers.get(i));
            }

            // A POP request cannot ask for the oldest message, so such a backlog drains slowly.
            boolean isSlow =
                    consumers.stream().anyMatch(it -> it.forwards && it.client == Client.GRPC);
            for (int second = 0, steady = 0; steady < STEADY_S; second++) {
                int before = rejected;
                pass(1);
                release();
                steady = rejected == before ? steady + 1 : 0;
                check(second < RECOVERY_S * (isSlow ? 8 : 1), "sends have not resumed");
            }
            isProducing = false;
            pass(600);
            verify();
        }

        private void begin(Fault fault, ModelConsumer consumer) {
            consumer.isFailing = fault == Fault.FAILS || fault == Fault.CHANGES_CLIENT;
            consumer.commits = fault != Fault.NEVER_COMMITS;
            if (fault == Fault.STOPS || fault == Fault.IS_BROADCAST || fault == Fault.LEAVES) {
                consumer.stop();
            }
            if (fault == Fault.IS_BROADCAST) {
                broker.broadcasters.put(consumer.group, TOPICS[random.nextInt(2)]);
            }
        }

        private void repair(Fault fault, ModelConsumer consumer) {
            consumer.isFailing = false;
            broker.broadcasters.remove(consumer.group);
            if (fault == Fault.CHANGES_CLIENT) {
                consumer.stop();
                consumer.client = Client.values()[random.nextInt(Client.values().length)];
            } else if (fault == Fault.IS_BROADCAST) {
                consumer.stop();
            }
            if (fault != Fault.LEAVES) {
                consumer.start();
            }
        }

        /** The operator releases a group that never commits, and a log full of unread retries. */
        private void release() {
            for (ModelConsumer consumer : consumers) {
                String group = consumer.group;
                if (!consumer.commits) {
                    new ReleaseCommand(broker.parts, broker.cleaner, group, "*");
                }
                for (Hold hold : broker.cleaner.holds) {
                    if (consumer.client == Client.LITE_PULL
                            && broker.cleaner.strayCounts.containsKey(hold.topic + "@" + group)) {
                        stored(hold.topic).forEach(consumer.consumed::add);
                        new ReleaseCommand(broker.parts, broker.cleaner, group, hold.topic);
                    }
                }
            }
        }

        private void pass(int seconds) throws IOException {
            for (int second = 0; second < seconds; second++) {
                step();
                if (random.nextInt(500) == 0) {
                    broker.failOver();
                }
                if (isProducing && random.nextInt(60) == 0) {
                    plant();
                }
            }
        }

        void step() throws IOException {
            for (int i = 0; isProducing && i < PER_SECOND; i++) {
                int queue = random.nextInt(ModelConsumer.QUEUES);
                Message message = broker.send(TOPICS[i == 0 ? 1 : 0], queue, "producer", "");
                if (message == null) {
                    rejected++;
                } else {
                    sent.add(message);
                }
            }
            broker.broadcasters.forEach(this::broadcast);
            consumers.forEach(ModelConsumer::step);
            broker.step();
        }

        private void broadcast(String group, String topic) {
            broker.addresses.put(group, Collections.singleton("laptop:1"));
            broker.subscriptions.put(group, Collections.singleton(topic));
            broker.parts.activity.onHeartbeat(group, "laptop:1", true);
            for (int queue = 0; queue < ModelConsumer.QUEUES; queue++) {
                long offset = broker.maxOffset(topic, queue);
                broker.parts.activity.onPull(topic, group, "laptop:1", queue, offset);
            }
        }

        private void plant() {
            Message timer = broker.send(ModelBroker.TIMERS, 0, "producer", "");
            if (timer != null) {
                timer.dueAt = broker.now + 1000L * random.nextInt(500);
                timers.add(timer);
            }
            Message letter = broker.send(Readers.DEAD_LETTERS + "gone", 0, "producer", "");
            if (letter != null) {
                letters.add(letter.id);
            }
        }

        private Set<Integer> stored(String topic) {
            Set<Integer> ids = new HashSet<>();
            broker.messages.values().stream()
                    .filter(message -> message.topic.equals(topic))
                    .forEach(message -> ids.add(message.id));
            return ids;
        }

        private void verify() {
            check(broker.highestUsage <= ModelBroker.DISK * 99 / 100, "the disk has overflowed");
            check(stored(Readers.DEAD_LETTERS + "gone").containsAll(letters), "a letter is lost");
            for (Message timer : timers) {
                check(broker.deliveredTimers.contains(timer.id), "a timer is lost");
            }
            for (int i = 0; i < consumers.size(); i++) {
                if (faults.get(i) != Fault.LEAVES) {
                    verify(consumers.get(i));
                }
            }
            for (Json release : broker.parts.releases.events()) {
                check(release.get("cause").text("").equals("command"), "released: " + release);
            }
        }

        /** A lite pull consumer reads no retries, so those must still be stored. */
        private void verify(ModelConsumer consumer) {
            String group = consumer.group;
            Set<Integer> dead = stored(Readers.DEAD_LETTERS + group);
            Set<Integer> kept = new HashSet<>(consumer.consumed);
            if (consumer.client == Client.LITE_PULL) {
                kept.addAll(stored(Readers.RETRY + group));
                kept.addAll(stored(broker.popRetryTopic(group, consumer.topic)));
            }
            for (Message message : sent) {
                if (message.origin.equals(consumer.topic)
                        && message.queue < consumer.assignedQueues) {
                    boolean isPoison = consumer.isPoison(message.id);
                    check(isPoison || !dead.contains(message.id), group + " has an early letter");
                    check(
                            (isPoison ? dead : kept).contains(message.id),
                            group + " lacks message " + message.id);
                }
            }
        }

        private void check(boolean isTrue, String problem) {
            if (!isTrue) {
                List<String> state = new ArrayList<>();
                for (ModelConsumer each : consumers) {
                    state.add(each.client + (each.forwards ? " forwards" : "") + " " + each.topic);
                }
                throw new AssertionError(
                        String.format(
                                "%s; -Drmq.simulation.seed=%d: %s %s, %d of %d used, holds: %s",
                                problem,
                                seed,
                                faults,
                                state,
                                broker.usage(),
                                ModelBroker.DISK,
                                broker.cleaner.holds));
            }
        }
    }
}
