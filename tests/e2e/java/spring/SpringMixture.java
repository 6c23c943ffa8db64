import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.spring.annotation.ConsumeMode;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.annotation.RocketMQTransactionListener;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.apache.rocketmq.spring.core.RocketMQLocalTransactionListener;
import org.apache.rocketmq.spring.core.RocketMQLocalTransactionState;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.stereotype.Component;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Sends and consumes several kinds of message with rocketmq-spring 2.2.1 and its default settings.
 * That version asks the broker not to wait for replication.
 *
 * <p>Arguments: TOPIC,TOPIC... NAME_SERVERS USER PASSWORD SEND_INTERVAL_MS. It prints a {@link
 * History}, and stops sending at the end of stdin. Each topic is the profile of its listener.
 */
@Configuration
@EnableAutoConfiguration
public class SpringMixture {
    private static final int TIMEOUT_MS = 3000;

    /** Five seconds. */
    private static final int DELAY_LEVEL = 2;

    private static final Map<String, History> HISTORIES = new LinkedHashMap<>();

    /** Runs until the process is killed. */
    public static void main(String[] args) throws IOException {
        PrintStream out = System.out;
        System.setOut(System.err);
        String[] topics = args[0].split(",");
        for (String topic : topics) {
            HISTORIES.put(topic, new History(out, topic));
        }

        SpringApplicationBuilder application = new SpringApplicationBuilder(SpringMixture.class);
        application.profiles(topics);
        application.properties("rocketmq.name-server=" + args[1], "rocketmq.producer.group=spring");
        for (String role : Arrays.asList("rocketmq.producer", "rocketmq.consumer")) {
            application.properties(
                    role + ".access-key=" + args[2], role + ".secret-key=" + args[3]);
        }
        RocketMQTemplate template = application.run().getBean(RocketMQTemplate.class);

        for (History history : HISTORIES.values()) {
            history.startSending(
                    number -> send(template, history, number), Long.parseLong(args[4]));
        }
        while (System.in.read() >= 0) {
            Thread.yield();
        }
        HISTORIES.values().forEach(History::stopSending);
    }

    private static void send(RocketMQTemplate template, History history, long number) {
        long sentMs = System.currentTimeMillis();
        Message<String> message = message(number);
        SendResult result;
        if (history.is("batch")) {
            long second = history.nextNumber();
            result = template.syncSend(history.topic, Arrays.asList(message, message(second)));
            acknowledge(history, second, sentMs, result);
        } else if (history.is("ordered")) {
            String key = Long.toString(number % History.ORDER_KEYS);
            result = template.syncSendOrderly(history.topic, message, key);
        } else if (history.is("delayed")) {
            result = template.syncSend(history.topic, message, TIMEOUT_MS, DELAY_LEVEL);
        } else if (history.is("transactional")) {
            result = template.sendMessageInTransaction(history.topic, message, number);
        } else {
            result = template.syncSend(history.topic, message);
        }
        acknowledge(history, number, sentMs, result);
    }

    private static void acknowledge(History history, long number, long sentMs, SendResult result) {
        if (result.getSendStatus() != SendStatus.SEND_OK) {
            throw new IllegalStateException(result.getSendStatus().name());
        }
        history.acknowledged(number, sentMs);
    }

    private static Message<String> message(long number) {
        return MessageBuilder.withPayload(Long.toString(number)).build();
    }

    private static long number(byte[] body) {
        return Long.parseLong(new String(body, UTF_8));
    }

    @RocketMQTransactionListener
    static class Transactions implements RocketMQLocalTransactionListener {
        @Override
        @SuppressWarnings("rawtypes")
        public RocketMQLocalTransactionState executeLocalTransaction(
                Message message, Object number) {
            return History.awaitsCheck((Long) number)
                    ? RocketMQLocalTransactionState.UNKNOWN
                    : checkLocalTransaction(message);
        }

        @Override
        @SuppressWarnings("rawtypes")
        public RocketMQLocalTransactionState checkLocalTransaction(Message message) {
            return History.commits(number((byte[]) message.getPayload()))
                    ? RocketMQLocalTransactionState.COMMIT
                    : RocketMQLocalTransactionState.ROLLBACK;
        }
    }

    /** The starter reports a failure if a listener throws. */
    abstract static class Listener implements RocketMQListener<MessageExt> {
        @Override
        public void onMessage(MessageExt message) {
            History history =
                    HISTORIES.get(getClass().getAnnotation(RocketMQMessageListener.class).topic());
            if (!history.consume(number(message.getBody()), message.getReconsumeTimes() == 0)) {
                throw new IllegalStateException("the first attempt fails");
            }
        }
    }

    @Component
    @Profile("spring-normal")
    @RocketMQMessageListener(topic = "spring-normal", consumerGroup = "mixture-spring-normal")
    static class Normal extends Listener {}

    @Component
    @Profile("spring-batch")
    @RocketMQMessageListener(topic = "spring-batch", consumerGroup = "mixture-spring-batch")
    static class Batch extends Listener {}

    @Component
    @Profile("spring-ordered")
    @RocketMQMessageListener(
            topic = "spring-ordered",
            consumerGroup = "mixture-spring-ordered",
            consumeMode = ConsumeMode.ORDERLY)
    static class Ordered extends Listener {}

    @Component
    @Profile("spring-delayed")
    @RocketMQMessageListener(topic = "spring-delayed", consumerGroup = "mixture-spring-delayed")
    static class Delayed extends Listener {}

    @Component
    @Profile("spring-transactional")
    @RocketMQMessageListener(
            topic = "spring-transactional",
            consumerGroup = "mixture-spring-transactional")
    static class Transactional extends Listener {}

    @Component
    @Profile("spring-retried")
    @RocketMQMessageListener(topic = "spring-retried", consumerGroup = "mixture-spring-retried")
    static class Retried extends Listener {}
}
