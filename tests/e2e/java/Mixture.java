import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyContext;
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
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageExt;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Messages of every kind, each on a topic of its name, from senders that live through a whole
 * change to readers that do. A {@link History} records them.
 *
 * <p>What is `retried` fails when it is read for the first time, and what is `dead-lettered` always
 * fails. What is `ordered` has four keys, each of which keeps its order. A `delayed` message has a
 * delay level. A `timer` message has a delay in milliseconds, which needs RocketMQ 5. `lite-pull`
 * is read by a lite pull consumer. A `request` is acknowledged when its reply arrives. What is
 * `failing` fails until {@link #repair}. What is `switched` fails only here, not over gRPC.
 */
final class Mixture {
    /** Five seconds. */
    private static final int DELAY_LEVEL = 2;

    private final Clients clients;
    private final PrintStream out;
    private final List<History> histories = new ArrayList<>();
    private final List<Runnable> consumerShutdowns = new ArrayList<>();

    Mixture(Clients clients) throws IOException {
        this.clients = clients;
        out =
                new PrintStream(
                        new FileOutputStream(
                                clients.settings().folder().resolve("history.tsv").toFile()));
    }

    Map<String, Object> start(String[] topics, long pauseMs) throws Exception {
        List<Runnable> starts = new ArrayList<>();
        for (String topic : topics) {
            History history = new History(out, topic);
            histories.add(history);
            DefaultMQProducer producer = producer(history);
            consumerShutdowns.add(
                    history.is("lite-pull")
                            ? poll(history)::shutdown
                            : read(history, producer)::shutdown);
            starts.add(
                    () -> history.startSending(number -> send(producer, history, number), pauseMs));
        }
        starts.forEach(Runnable::run);
        return Map.of();
    }

    private DefaultMQProducer producer(History history) throws Exception {
        if (!history.is("transactional")) {
            return clients.started(new DefaultMQProducer(history.group, clients.signature()));
        }
        TransactionMQProducer producer =
                new TransactionMQProducer(history.group, clients.signature());
        producer.setTransactionListener(
                new TransactionListener() {
                    @Override
                    public LocalTransactionState executeLocalTransaction(
                            Message message, Object argument) {
                        return History.awaitsCheck(number(message))
                                ? LocalTransactionState.UNKNOW
                                : outcome(message);
                    }

                    @Override
                    public LocalTransactionState checkLocalTransaction(MessageExt message) {
                        return outcome(message);
                    }
                });
        return clients.started(producer);
    }

    private static LocalTransactionState outcome(Message message) {
        return History.commits(number(message))
                ? LocalTransactionState.COMMIT_MESSAGE
                : LocalTransactionState.ROLLBACK_MESSAGE;
    }

    private record Callback(History history, long number, long sentMs) implements SendCallback {
        @Override
        public void onSuccess(SendResult result) {
            if (result.getSendStatus() == SendStatus.SEND_OK) {
                history.acknowledged(number, sentMs);
            } else {
                onException(new IllegalStateException(result.getSendStatus().name()));
            }
        }

        @Override
        public void onException(Throwable error) {
            history.failed(number, error);
        }
    }

    private static void send(DefaultMQProducer producer, History history, long number)
            throws Exception {
        Message message = Payload.message(history.topic, Long.toString(number));
        if (history.is("failing")) {
            message.setBody(history.body());
        }
        Callback callback = new Callback(history, number, System.currentTimeMillis());
        switch (history.topic.substring(history.topic.lastIndexOf('-') + 1)) {
            case "async" -> producer.send(message, callback);
            case "batch" -> {
                long second = history.nextNumber();
                Message next = Payload.message(history.topic, Long.toString(second));
                SendResult result = producer.send(List.of(message, next));
                callback.onSuccess(result);
                new Callback(history, second, callback.sentMs).onSuccess(result);
            }
            case "ordered" -> {
                int key = (int) (number % History.ORDER_KEYS);
                callback.onSuccess(
                        producer.send(
                                message, (queues, of, none) -> queues.get(key % queues.size()), 0));
            }
            case "transactional" ->
                    callback.onSuccess(producer.sendMessageInTransaction(message, null));
            case "request" -> {
                producer.request(message, 3000);
                history.acknowledged(number, callback.sentMs);
            }
            case "delayed" -> {
                message.setDelayTimeLevel(DELAY_LEVEL);
                callback.onSuccess(producer.send(message));
            }
            case "timer" -> {
                // The 4.9 client has no setter for this property.
                MessageAccessor.putProperty(message, "TIMER_DELAY_MS", "" + History.DELAY_MS);
                callback.onSuccess(producer.send(message));
            }
            default -> callback.onSuccess(producer.send(message));
        }
    }

    private DefaultLitePullConsumer poll(History history) throws Exception {
        DefaultLitePullConsumer consumer = clients.litePullConsumer(history.group);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(history.topic, "*");
        consumer.start();
        Thread thread =
                new Thread(
                        () -> {
                            while (consumer.isRunning()) {
                                consumer.poll(200).forEach(message -> consume(history, message));
                            }
                        });
        thread.setDaemon(true);
        thread.start();
        return consumer;
    }

    private DefaultMQPushConsumer subscribe(String group, String topic) throws Exception {
        DefaultMQPushConsumer consumer = clients.pushConsumer(group);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(topic, "*");
        return consumer;
    }

    private DefaultMQPushConsumer read(History history, DefaultMQProducer replier)
            throws Exception {
        DefaultMQPushConsumer consumer = subscribe(history.group, history.topic);
        if (history.is("ordered")) {
            consumer.registerMessageListener(
                    (MessageListenerOrderly)
                            (messages, context) -> {
                                messages.forEach(message -> consume(history, message));
                                return ConsumeOrderlyStatus.SUCCESS;
                            });
        } else {
            consumer.registerMessageListener(
                    (MessageListenerConcurrently)
                            (messages, context) ->
                                    handle(history, messages.get(0), context, replier)
                                            ? ConsumeConcurrentlyStatus.CONSUME_SUCCESS
                                            : ConsumeConcurrentlyStatus.RECONSUME_LATER);
        }
        consumer.start();
        return consumer;
    }

    private static boolean handle(
            History history,
            MessageExt message,
            ConsumeConcurrentlyContext context,
            DefaultMQProducer replier) {
        if (history.is("request")) {
            try {
                replier.send(MessageUtil.createReplyMessage(message, new byte[1]));
            } catch (Exception error) {
                return false;
            }
        }
        if (history.is("switched")) {
            history.rejected(number(message));
        } else if (consume(history, message)) {
            return true;
        }
        if (history.is("dead-lettered")) {
            context.setDelayLevelWhenNextConsume(-1);
        }
        // The failure takes time, so that some retries are sent after a fault has begun.
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(History.FAILURE_MS));
        return false;
    }

    /** Reads the dead letters of a topic's consumer, which may be another program. */
    Map<String, Object> readDeadLetters(String topic) throws Exception {
        History history = new History(out, topic);
        DefaultMQPushConsumer consumer =
                subscribe(history.group + "-reader", MixAll.getDLQTopic(history.group));
        consumer.registerMessageListener(
                (MessageListenerConcurrently)
                        (messages, context) -> {
                            messages.forEach(message -> history.deadLettered(number(message)));
                            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
                        });
        consumer.start();
        consumerShutdowns.add(consumer::shutdown);
        return Map.of();
    }

    private static long number(Message message) {
        return Long.parseLong(message.getKeys().trim());
    }

    private static boolean consume(History history, MessageExt message) {
        return history.consume(number(message), message.getReconsumeTimes() == 0);
    }

    Map<String, Object> repair() {
        History.isRepaired = true;
        return Map.of();
    }

    Map<String, Object> stop() {
        histories.forEach(History::stopSending);
        return Map.of();
    }

    Map<String, Object> close() {
        consumerShutdowns.forEach(Runnable::run);
        return Map.of();
    }
}
