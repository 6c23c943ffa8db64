import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.client.utils.MessageUtil;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageExt;

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Messages of every kind, each on a topic of its name, from senders that live through a whole
 * change to readers that do.
 *
 * <p>What is `retried` fails when it is read for the first time. What is `ordered` has four keys,
 * each of which keeps its order. A `delayed` message has a delay level. A `timer` message has a
 * delay in milliseconds, which needs RocketMQ 5. `lite-pull` is read by a lite pull consumer. A
 * `request` is acknowledged when its reply arrives.
 */
final class Mixture {
    private static final String GROUP = "mixture-";

    /** A new consumer gets its queues within this time. Earlier delays are not measured. */
    private static final long WARM_UP_MS = 45_000;

    private static final int KEYS = 4;

    /** Five seconds. */
    private static final int DELAY_LEVEL = 2;

    private static final String TIMER_DELAY_MS = "5000";

    private final Clients clients;
    private final List<Thread> threads = new ArrayList<>();
    private final List<Runnable> consumerShutdowns = new ArrayList<>();
    private final Map<String, Kind> kinds = new LinkedHashMap<>();
    private volatile boolean isStopped;

    /** What came of the messages of one kind. */
    private static final class Kind {
        final AtomicLong next = new AtomicLong();
        final Map<String, Boolean> acknowledged = new ConcurrentHashMap<>();
        final Map<String, Integer> received = new ConcurrentHashMap<>();
        final Map<String, Long> lastOfKey = new ConcurrentHashMap<>();
        final Map<String, Integer> errors = new TreeMap<>();
        final AtomicLong disordered = new AtomicLong();
        final AtomicLong longestDelayMs = new AtomicLong();
        final long startedMs = System.currentTimeMillis();
        volatile long lastMs = startedMs;
        volatile long longestMs;

        synchronized void record(SendResult result, String... ids) {
            if (result.getSendStatus() != SendStatus.SEND_OK) {
                fail(new IllegalStateException(result.getSendStatus().name()));
                return;
            }
            long now = System.currentTimeMillis();
            if (!acknowledged.isEmpty()) {
                longestMs = Math.max(longestMs, now - lastMs);
            }
            lastMs = now;
            for (String id : ids) {
                acknowledged.put(id, true);
            }
        }

        void fail(Throwable error) {
            System.err.println(LocalTime.now() + " failed send: " + Failure.text(error));
            synchronized (errors) {
                errors.merge(Failure.text(error), 1, Integer::sum);
            }
        }
    }

    Mixture(Clients clients) {
        this.clients = clients;
    }

    Map<String, Object> start(String[] names, long pauseMs) throws Exception {
        int running = threads.size();
        for (String name : names) {
            Kind kind = new Kind();
            kinds.put(name, kind);
            DefaultMQProducer producer = producer(name);
            consumerShutdowns.add(
                    name.equals("lite-pull")
                            ? poll(name, kind)::shutdown
                            : read(name, kind, producer)::shutdown);
            Thread thread =
                    new Thread(() -> sendAll(producer, name, kind, pauseMs), "mixture-" + name);
            thread.setDaemon(true);
            threads.add(thread);
        }
        threads.subList(running, threads.size()).forEach(Thread::start);
        return report();
    }

    private DefaultMQProducer producer(String name) throws Exception {
        if (!name.equals("transactional")) {
            return clients.started(new DefaultMQProducer(GROUP + name, clients.signature()));
        }
        TransactionMQProducer producer =
                new TransactionMQProducer(GROUP + name, clients.signature());
        producer.setTransactionListener(
                new TransactionListener() {
                    @Override
                    public LocalTransactionState executeLocalTransaction(
                            Message message, Object argument) {
                        // The broker must ask for every tenth.
                        return id(message).endsWith("0")
                                ? LocalTransactionState.UNKNOW
                                : LocalTransactionState.COMMIT_MESSAGE;
                    }

                    @Override
                    public LocalTransactionState checkLocalTransaction(MessageExt message) {
                        return LocalTransactionState.COMMIT_MESSAGE;
                    }
                });
        return clients.started(producer);
    }

    private void sendAll(DefaultMQProducer producer, String name, Kind kind, long pauseMs) {
        while (!isStopped) {
            long number = kind.next.incrementAndGet();
            String id = number % KEYS + " " + number;
            try {
                Message message = Payload.message(name, id);
                if (name.equals("async")) {
                    producer.send(message, new Callback(kind, id));
                } else if (name.equals("batch")) {
                    String second = "second " + number;
                    kind.record(
                            producer.send(List.of(message, Payload.message(name, second))),
                            id,
                            second);
                } else {
                    kind.record(send(producer, name, message, number), id);
                }
            } catch (Exception error) {
                kind.fail(error);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
        }
    }

    private record Callback(Kind kind, String id) implements SendCallback {
        @Override
        public void onSuccess(SendResult result) {
            kind.record(result, id);
        }

        @Override
        public void onException(Throwable error) {
            kind.fail(error);
        }
    }

    private static SendResult send(
            DefaultMQProducer producer, String name, Message message, long number)
            throws Exception {
        switch (name) {
            case "ordered":
                return producer.send(
                        message,
                        (queues, of, key) -> queues.get((int) ((long) key % KEYS) % queues.size()),
                        number);
            case "transactional":
                return producer.sendMessageInTransaction(message, null);
            case "request":
                producer.request(message, 3000);
                return new SendResult(SendStatus.SEND_OK, null, null, null, 0);
            case "delayed":
                message.setDelayTimeLevel(DELAY_LEVEL);
                return producer.send(message);
            case "timer":
                // The 4.9 client has no setter for this property.
                MessageAccessor.putProperty(message, "TIMER_DELAY_MS", TIMER_DELAY_MS);
                return producer.send(message);
            default:
                return producer.send(message);
        }
    }

    private DefaultLitePullConsumer poll(String name, Kind kind) throws Exception {
        DefaultLitePullConsumer consumer = clients.litePullConsumer(GROUP + name);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(name, "*");
        consumer.start();
        Thread thread =
                new Thread(
                        () -> {
                            while (consumer.isRunning()) {
                                consumer.poll(200).forEach(message -> receive(kind, message));
                            }
                        });
        thread.setDaemon(true);
        thread.start();
        return consumer;
    }

    private DefaultMQPushConsumer read(String name, Kind kind, DefaultMQProducer replier)
            throws Exception {
        DefaultMQPushConsumer consumer = clients.pushConsumer(GROUP + name);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(name, "*");
        if (name.equals("ordered")) {
            consumer.registerMessageListener(
                    (MessageListenerOrderly)
                            (messages, context) -> {
                                messages.forEach(message -> receive(kind, message));
                                return ConsumeOrderlyStatus.SUCCESS;
                            });
        } else {
            consumer.registerMessageListener(
                    (MessageListenerConcurrently)
                            (messages, context) -> {
                                if (name.equals("request")) {
                                    try {
                                        replier.send(
                                                MessageUtil.createReplyMessage(
                                                        messages.get(0), new byte[1]));
                                    } catch (Exception error) {
                                        return ConsumeConcurrentlyStatus.RECONSUME_LATER;
                                    }
                                }
                                if (name.equals("retried")
                                        && messages.get(0).getReconsumeTimes() == 0) {
                                    // The failure takes time, so that some retries are sent after a
                                    // fault has begun.
                                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
                                    return ConsumeConcurrentlyStatus.RECONSUME_LATER;
                                }
                                messages.forEach(message -> receive(kind, message));
                                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
                            });
        }
        consumer.start();
        return consumer;
    }

    private static String id(Message message) {
        return message.getKeys();
    }

    /**
     * The keys of a message are parted by blanks: the first is what keeps its order, the second its
     * number.
     */
    private static void receive(Kind kind, MessageExt message) {
        String id = id(message);
        if (kind.received.merge(id, 1, Integer::sum) == 1) {
            String[] parts = id.split(" ");
            long number = Long.parseLong(parts[1]);
            if (kind.lastOfKey.merge(parts[0], number, Math::max) > number) {
                kind.disordered.incrementAndGet();
            }
            measureDelay(kind, message);
        }
    }

    /**
     * Measures from the start of the send. Retries and checked transactions are late on purpose.
     */
    private static void measureDelay(Kind kind, MessageExt message) {
        String name = message.getTopic();
        boolean isChecked = name.equals("transactional") && id(message).endsWith("0");
        long dueMs =
                message.getBornTimestamp()
                        + (name.equals("delayed") || name.equals("timer") ? 5000 : 0);
        long delayMs = System.currentTimeMillis() - dueMs;
        if (!isChecked
                && message.getReconsumeTimes() == 0
                && dueMs - kind.startedMs > WARM_UP_MS
                && kind.longestDelayMs.getAndAccumulate(delayMs, Math::max) < delayMs) {
            System.err.println(LocalTime.now() + " " + name + ": longest delay in ms: " + delayMs);
        }
    }

    /** Ends the sending, and waits until everything was read that was acknowledged. */
    Map<String, Object> stop(long patienceMs) throws InterruptedException {
        isStopped = true;
        for (Thread thread : threads) {
            thread.join(patienceMs);
        }
        long end = System.currentTimeMillis() + patienceMs;
        while (kinds.values().stream().anyMatch(kind -> lost(kind) > 0)
                && System.currentTimeMillis() < end) {
            Thread.sleep(200);
        }
        consumerShutdowns.forEach(Runnable::run);
        return report();
    }

    private static long lost(Kind kind) {
        return kind.acknowledged.keySet().stream()
                .filter(id -> !kind.received.containsKey(id))
                .count();
    }

    Map<String, Object> report() {
        Map<String, Object> all = new LinkedHashMap<>();
        kinds.forEach(
                (name, kind) -> {
                    Map<String, Object> report = new LinkedHashMap<>();
                    report.put("acknowledged", kind.acknowledged.size());
                    report.put("lost", lost(kind));
                    report.put(
                            "twice",
                            kind.received.values().stream().filter(times -> times > 1).count());
                    report.put("disordered", kind.disordered.get());
                    report.put("delayMs", kind.longestDelayMs.get());
                    report.put(
                            "longestMs",
                            Math.max(
                                    kind.longestMs,
                                    isStopped ? 0 : System.currentTimeMillis() - kind.lastMs));
                    synchronized (kind.errors) {
                        report.put("errors", new TreeMap<>(kind.errors));
                    }
                    all.put(name, report);
                });
        return Map.of("kinds", all);
    }
}
