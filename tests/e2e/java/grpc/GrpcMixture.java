import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientConfigurationBuilder;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.StaticSessionCredentialsProvider;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.PushConsumerBuilder;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumerBuilder;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.apis.producer.ProducerBuilder;
import org.apache.rocketmq.client.apis.producer.Transaction;
import org.apache.rocketmq.client.apis.producer.TransactionResolution;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends and consumes several kinds of message over gRPC, with the library's default settings.
 *
 * <p>Arguments: TOPIC,TOPIC... PROXY:PORT USER PASSWORD SEND_INTERVAL_MS. It prints a {@link
 * History}, and stops sending at the end of stdin. Any input repairs the consumers of the kind
 * `failing`. It uses TLS if RMQ_CA is set.
 */
final class GrpcMixture {
    private static final ClientServiceProvider PROVIDER = ClientServiceProvider.loadService();
    private static final Duration INVISIBLE_TIME = Duration.ofSeconds(20);
    private static final int BATCH_SIZE = 16;

    private final ClientConfiguration configuration;
    private final History history;

    private GrpcMixture(ClientConfiguration configuration, History history) {
        this.configuration = configuration;
        this.history = history;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        ClientConfigurationBuilder builder =
                ClientConfiguration.newBuilder()
                        .setEndpoints(args[1])
                        .enableSsl(System.getenv("RMQ_CA") != null);
        if (!args[2].isEmpty()) {
            builder.setCredentialProvider(new StaticSessionCredentialsProvider(args[2], args[3]));
        }
        List<History> histories = new ArrayList<>();
        for (String topic : args[0].split(",")) {
            History history = new History(System.out, topic);
            histories.add(history);
            new GrpcMixture(builder.build(), history).start(Long.parseLong(args[4]));
        }
        while (System.in.read() >= 0) {
            History.isRepaired = true;
        }
        histories.forEach(History::stopSending);
        Thread.currentThread().join();
    }

    private void start(long pauseMs) {
        Map<String, FilterExpression> subscription =
                Collections.singletonMap(history.topic, FilterExpression.SUB_ALL);
        if (history.topic.contains("simple")) {
            SimpleConsumerBuilder builder =
                    PROVIDER.newSimpleConsumerBuilder()
                            .setClientConfiguration(configuration)
                            .setConsumerGroup(history.group)
                            .setSubscriptionExpressions(subscription)
                            .setAwaitDuration(Duration.ofSeconds(5));
            SimpleConsumer consumer = insist(builder::build);
            new Thread(() -> receiveForever(consumer)).start();
        } else {
            PushConsumerBuilder builder =
                    PROVIDER.newPushConsumerBuilder()
                            .setClientConfiguration(configuration)
                            .setConsumerGroup(history.group)
                            .setSubscriptionExpressions(subscription)
                            .setMessageListener(message ->
                                    consume(message)
                                            ? ConsumeResult.SUCCESS
                                            : ConsumeResult.FAILURE);
            insist(builder::build);
        }
        ProducerBuilder builder =
                PROVIDER.newProducerBuilder()
                        .setClientConfiguration(configuration)
                        .setTopics(history.topic)
                        .setTransactionChecker(message ->
                                History.commits(number(message))
                                        ? TransactionResolution.COMMIT
                                        : TransactionResolution.ROLLBACK);
        Producer producer = insist(builder::build);
        history.startSending(number -> send(producer, number), pauseMs);
    }

    /** On a busy machine, a new client's first request can time out. */
    private static <T> T insist(Callable<T> start) {
        while (true) {
            try {
                return start.call();
            } catch (Exception error) {
                System.err.println("cannot start a client: " + error);
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    private void send(Producer producer, long number) throws ClientException {
        long sentMs = System.currentTimeMillis();
        MessageBuilder message =
                PROVIDER.newMessageBuilder()
                        .setTopic(history.topic)
                        .setKeys(Long.toString(number))
                        .setBody(history.body());
        if (history.is("ordered")) {
            message.setMessageGroup(Long.toString(number % History.ORDER_KEYS));
        } else if (history.is("timer")) {
            message.setDeliveryTimestamp(sentMs + History.DELAY_MS);
        }
        if (!history.is("transactional")) {
            producer.send(message.build());
            history.acknowledged(number, sentMs);
            return;
        }
        Transaction transaction = producer.beginTransaction();
        producer.send(message.build(), transaction);
        // From here on, the broker must resolve the transaction, even if the next request fails.
        history.acknowledged(number, sentMs);
        if (History.awaitsCheck(number)) {
            return;
        }
        if (History.commits(number)) {
            transaction.commit();
        } else {
            transaction.rollback();
        }
    }

    /** A message that is not acknowledged is delivered again after its invisible time. */
    private void receiveForever(SimpleConsumer consumer) {
        while (true) {
            try {
                for (MessageView message : consumer.receive(BATCH_SIZE, INVISIBLE_TIME)) {
                    if (consume(message)) {
                        consumer.ackAsync(message);
                    }
                }
            } catch (ClientException | RuntimeException error) {
                System.err.println(history.topic + ": " + error);
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    private boolean consume(MessageView message) {
        return history.consume(number(message), message.getDeliveryAttempt() == 1);
    }

    private static long number(MessageView message) {
        return Long.parseLong(message.getKeys().iterator().next());
    }
}
