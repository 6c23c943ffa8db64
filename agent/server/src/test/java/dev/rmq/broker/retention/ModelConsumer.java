package dev.rmq.broker.retention;

import dev.rmq.broker.retention.ModelBroker.Checkpoint;
import dev.rmq.broker.retention.ModelBroker.Message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** The consumer of one group, as RocketMQ's clients behave. */
final class ModelConsumer {
    static final int QUEUES = 4;

    private static final int BATCH = 8;
    private static final int CACHE = 250;
    private static final int PER_SECOND = 40;

    enum Client {
        JAVA_PUSH,
        GO_PUSH,
        LITE_PULL,
        GRPC
    }

    final String group;
    final String topic;
    final Set<Integer> consumed = new HashSet<>();

    Client client;
    int assignedQueues = QUEUES;
    boolean isFailing;
    boolean commits = true;

    /** It sends a message for each one that it consumes. */
    boolean forwards;

    /** It declares one message in 50 a dead letter. */
    boolean hasPoison;

    private final ModelBroker broker;
    private final Random random;
    private final String address;
    private final Map<String, Long> next = new HashMap<>();
    private final List<Cached> cache = new ArrayList<>();
    private boolean isRunning;

    private static final class Cached {
        Message message;
        long offset;
        long position;
        long notBefore;
        int localAttempts;
    }

    ModelConsumer(ModelBroker broker, Random random, String group, String topic, Client client) {
        this.broker = broker;
        this.random = random;
        this.group = group;
        this.topic = topic;
        this.client = client;
        address = group + ":1";
        broker.groups.add(group);
        isRunning = true;
    }

    boolean isPoison(int id) {
        return hasPoison && client != Client.LITE_PULL && client != Client.GRPC && id % 50 == 0;
    }

    void start() {
        isRunning = true;
    }

    void stop() {
        isRunning = false;
        cache.clear();
        next.clear();
        broker.addresses.remove(group);
        broker.subscriptions.remove(group);
    }

    void step() {
        if (!isRunning) {
            return;
        }
        if (client == Client.GRPC) {
            broker.parts.activity.onProxiedHeartbeat(group, group, false);
            pop();
            return;
        }
        String retries = Readers.RETRY + group;
        boolean isPush = client != Client.LITE_PULL;
        broker.topics.putIfAbsent(retries, 1);
        broker.addresses.put(group, Collections.singleton(address));
        broker.subscriptions.put(
                group,
                new HashSet<>(isPush ? Arrays.asList(topic, retries) : Arrays.asList(topic)));
        for (int queue = 0; queue < assignedQueues; queue++) {
            pull(topic, queue);
        }
        if (isPush) {
            pull(retries, 0);
        }

        // A lite pull consumer has no retries, so it repeats a message until it succeeds.
        if (isPush) {
            Collections.shuffle(cache, random);
        }
        int budget = PER_SECOND;
        for (Iterator<Cached> rest = cache.iterator(); rest.hasNext() && budget > 0; ) {
            Cached entry = rest.next();
            budget -= entry.notBefore <= broker.now ? 1 : 0;
            if (entry.notBefore <= broker.now && finish(entry)) {
                rest.remove();
            } else if (!isPush) {
                break;
            }
        }
        if (broker.now % 5000 == 0) {
            next.keySet().forEach(this::commit);
        }
    }

    private void pull(String source, int queue) {
        String name = source + "@" + queue;
        if (broker.offset(group, source, queue) < 0) {
            broker.commit(group, source, queue, 0);
        }
        long offset = next.getOrDefault(name, broker.offset(group, source, queue));
        offset = broker.firstStored(source, queue, offset);
        next.put(name, offset);
        if (cached(name).size() >= CACHE) {
            return;
        }
        broker.parts.activity.onPull(source, group, address, queue, offset);
        long end = Math.min(offset + BATCH, broker.maxOffset(source, queue));
        if (broker.parts.admission.admitsPull(source, group, queue, offset)) {
            for (; offset < end; offset++) {
                Cached entry = new Cached();
                entry.offset = offset;
                entry.position = broker.position(source, queue, offset);
                entry.message = broker.messages.get(entry.position);
                cache.add(entry);
            }
            next.put(name, offset);
        }
    }

    private List<Long> cached(String name) {
        String source = Readers.topic(name);
        int queue = Integer.parseInt(Readers.group(name));
        List<Long> offsets = new ArrayList<>();
        for (Cached each : cache) {
            if (each.message.queue == queue && each.message.topic.equals(source)) {
                offsets.add(each.offset);
            }
        }
        return offsets;
    }

    private void commit(String name) {
        broker.parts.activity.onRequest(Readers.topic(name), group);
        if (commits) {
            long offset = cached(name).stream().min(Long::compare).orElse(next.get(name));
            broker.commit(
                    group, Readers.topic(name), Integer.parseInt(Readers.group(name)), offset);
        }
    }

    private boolean consume(Message message) {
        boolean isProxied = client == Client.GRPC;
        if (isFailing
                || isPoison(message.id)
                || forwards
                        && broker.send("invoices", 0, isProxied ? "proxy" : group, group) == null) {
            return false;
        }
        consumed.add(message.id);
        return true;
    }

    /** Returns true if the message leaves the cache. */
    private boolean finish(Cached entry) {
        Message message = entry.message;
        if (consume(message)) {
            return true;
        }
        boolean isDead = !isFailing && isPoison(message.id);
        int attempts = message.attempts + ++entry.localAttempts;
        entry.notBefore = broker.now + 5000;
        return client != Client.LITE_PULL && broker.sendBack(group, entry.position, isDead)
                || client == Client.JAVA_PUSH && broker.resend(group, message, attempts);
    }

    private void pop() {
        String retries = broker.popRetryTopic(group, topic);
        for (int request = 0; request < PER_SECOND / BATCH; request++) {
            broker.parts.activity.onPop(topic, group, false);
            int count = Math.min(BATCH, broker.parts.admission.popAllowance(topic, group));
            int first = random.nextInt(QUEUES + 1);
            for (int i = 0; i <= QUEUES; i++) {
                int queue = (first + i) % (QUEUES + 1);
                if (queue < QUEUES) {
                    count -= pop(topic, queue, count);
                } else if (broker.topics.containsKey(retries)) {
                    count -= pop(retries, 0, count);
                }
            }
        }
    }

    private int pop(String source, int queue, int limit) {
        long first = broker.firstStored(source, queue, broker.offset(group, source, queue));
        long end = Math.min(first + limit, broker.maxOffset(source, queue));
        for (long offset = first; offset < end; offset++) {
            Message message = broker.messages.get(broker.position(source, queue, offset));
            if (consume(message)) {
                broker.parts.admission.pacer.onAcknowledged(topic + "@" + group);
                continue;
            }
            Checkpoint checkpoint = new Checkpoint();
            checkpoint.group = group;
            checkpoint.topic = source;
            checkpoint.queue = queue;
            checkpoint.offset = offset;
            checkpoint.dueAt = broker.now + 10_000L * Math.min(12, 1 << message.attempts % 16);
            broker.checkpoints.add(checkpoint);
            broker.onPopFailure(group, message);
        }
        broker.commit(group, source, queue, end);
        return (int) (end - first);
    }
}
