import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Sends at the highest rate, and counts. The topic's name is the kind of load: `plain` has no
 * consumer, the consumer of `failing` fails each message once, and `due` has a delay level.
 * `failing-threaded` is `failing` with 64 consumer threads instead of the default 20.
 */
final class Load {
    private static final int SENDERS = 32;
    private static final int BYTES = 1024;

    /** One second, for delayed messages and retries. */
    private static final int DELAY_LEVEL = 1;

    /**
     * With a consumer, rates are measured after this time, when the first messages have become due.
     */
    private static final int RAMP_UP_SECONDS = 5;

    private final String topic;
    private final LongAdder sent = new LongAdder();
    private final LongAdder delivered = new LongAdder();
    private volatile boolean isStopped;

    Load(String topic) {
        this.topic = topic;
    }

    /** Returns the acknowledged sends and the successful deliveries per second. */
    Map<String, Object> run(Clients clients, int seconds) throws Exception {
        DefaultMQProducer producer = clients.producer(clients.settings().pollMs());
        DefaultMQPushConsumer consumer = topic.equals("plain") ? null : consume(clients);
        List<Thread> senders = new ArrayList<>();
        for (int i = 0; i < SENDERS; i++) {
            senders.add(new Thread(() -> send(producer)));
            senders.get(i).start();
        }
        TimeUnit.SECONDS.sleep(consumer == null ? 1 : RAMP_UP_SECONDS);
        sent.reset();
        delivered.reset();
        TimeUnit.SECONDS.sleep(seconds);
        Map<String, Object> rates =
                Map.of("sends", sent.sum() / seconds, "deliveries", delivered.sum() / seconds);
        isStopped = true;
        for (Thread sender : senders) {
            sender.join();
        }
        if (consumer != null) {
            consumer.shutdown();
        }
        return rates;
    }

    private void send(DefaultMQProducer producer) {
        while (!isStopped) {
            Message message = new Message(topic, new byte[BYTES]);
            if (topic.equals("due")) {
                message.setDelayTimeLevel(DELAY_LEVEL);
            }
            try {
                if (producer.send(message).getSendStatus() == SendStatus.SEND_OK) {
                    sent.increment();
                }
            } catch (Exception error) {
                System.err.println("failed send: " + Failure.text(error));
            }
        }
    }

    private DefaultMQPushConsumer consume(Clients clients) throws Exception {
        DefaultMQPushConsumer consumer = clients.pushConsumer("load-" + topic);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(topic, "*");
        if (topic.endsWith("-threaded")) {
            consumer.setConsumeThreadMax(2 * SENDERS);
            consumer.setConsumeThreadMin(2 * SENDERS);
        }
        consumer.registerMessageListener(
                (MessageListenerConcurrently)
                        (messages, context) -> {
                            if (topic.startsWith("failing")
                                    && messages.get(0).getReconsumeTimes() == 0) {
                                context.setDelayLevelWhenNextConsume(DELAY_LEVEL);
                                return ConsumeConcurrentlyStatus.RECONSUME_LATER;
                            }
                            delivered.increment();
                            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
                        });
        consumer.start();
        return consumer;
    }
}
