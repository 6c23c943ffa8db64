import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * A consumer, and the IDs that it has received. It has one of these behaviours:
 *
 * <pre>
 * start        a push consumer
 * hang         a push consumer that hangs after its first messages
 * broadcast    a push consumer in broadcast mode
 * forward      an ordered push consumer that sends each message to TOPIC-forwarded before it commits
 * uncommitted  a lite pull consumer that assigns every queue, and never commits
 * one-queue    a lite pull consumer that assigns only the first queue
 * </pre>
 */
final class Consumption {
    /** A broker takes a group that has never finished a message for one that has read everything. */
    private static final long BEFORE_HANGING = 50;

    /** Limits the prefetched messages of each queue. With the default of 100 MiB, large messages exhaust the heap. */
    private static final int PREFETCH_MEBIBYTES = 2;

    private final Clients clients;
    private final String topic;
    private final String group;
    private final Path file;
    private final Map<String, Integer> received = new ConcurrentHashMap<>();
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong damaged = new AtomicLong();
    private volatile Runnable shutdown = () -> { };

    Consumption(Clients clients, String topic, String group) {
        this.clients = clients;
        this.topic = topic;
        this.group = group;
        this.file = clients.settings().folder().resolve("received-" + topic + "-" + group + ".txt");
    }

    void start(String behaviour) throws Exception {
        switch (behaviour) {
            case "start", "hang", "broadcast", "forward" -> subscribe(behaviour);
            case "uncommitted", "one-queue" -> assign(behaviour);
            default -> throw new IllegalArgumentException("no such behaviour: " + behaviour);
        }
    }

    private void subscribe(String behaviour) throws Exception {
        DefaultMQPushConsumer consumer = clients.pushConsumer(group);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.setPullThresholdSizeForQueue(PREFETCH_MEBIBYTES);
        consumer.subscribe(topic, "*");
        if (behaviour.equals("broadcast")) {
            // The enum's package differs between RocketMQ 4 and 5.
            consumer.setMessageModel(Enum.valueOf(consumer.getMessageModel().getDeclaringClass(), "BROADCASTING"));
        }
        if (behaviour.equals("forward")) {
            DefaultMQProducer producer = clients.producer(clients.settings().pollMs());
            consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> forward(producer, messages));
        } else {
            consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                if (behaviour.equals("hang") && total.get() >= BEFORE_HANGING) {
                    hang();
                }
                receive(messages);
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
        }
        shutdown = consumer::shutdown;
        consumer.start();
    }

    private ConsumeOrderlyStatus forward(DefaultMQProducer producer, List<MessageExt> messages) {
        for (MessageExt message : messages) {
            Message copy = new Message(topic + "-forwarded", "", Payload.id(message), message.getBody());
            try {
                if (producer.send(copy).getSendStatus() != SendStatus.SEND_OK) {
                    return ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
                }
            } catch (Exception error) {
                return ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
            }
        }
        receive(messages);
        return ConsumeOrderlyStatus.SUCCESS;
    }

    private void assign(String behaviour) throws Exception {
        DefaultLitePullConsumer consumer = clients.litePullConsumer(group);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.setPullThresholdSizeForQueue(PREFETCH_MEBIBYTES);
        consumer.setAutoCommit(!behaviour.equals("uncommitted"));
        shutdown = consumer::shutdown;
        consumer.start();
        List<MessageQueue> queues = new ArrayList<>(consumer.fetchMessageQueues(topic));
        queues.removeIf(queue -> behaviour.equals("one-queue") && queue.getQueueId() != 0);
        consumer.assign(queues);
        Thread thread = new Thread(() -> {
            while (consumer.isRunning()) {
                receive(consumer.poll(200));
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    /** As a listener does that waits for a database. */
    private static void hang() {
        try {
            Thread.sleep(Long.MAX_VALUE);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void receive(List<MessageExt> messages) {
        for (MessageExt message : messages) {
            total.incrementAndGet();
            received.merge(Payload.id(message), 1, Integer::sum);
            if (!Payload.isSound(message)) {
                damaged.incrementAndGet();
            }
        }
    }

    /** Ends it, and writes every id that was received once to the file. */
    Map<String, Object> stop() throws IOException {
        shutdown.run();
        Files.write(file, received.keySet(), StandardCharsets.UTF_8);
        return report();
    }

    Map<String, Object> report() {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("topic", topic);
        report.put("group", group);
        report.put("file", file.toString());
        report.put("received", total.get());
        report.put("distinct", received.size());
        report.put("damaged", damaged.get());
        return report;
    }
}
