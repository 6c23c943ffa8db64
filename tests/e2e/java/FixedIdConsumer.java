import java.util.Map;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;

/** A push consumer whose client ID is the same in every driver. It runs until the driver exits. */
final class FixedIdConsumer {
    private FixedIdConsumer() {}

    static Map<String, Object> start(Clients clients, String topic, String group) throws Exception {
        DefaultMQPushConsumer consumer = clients.pushConsumer(group);
        // The client ID is IP@instanceName. The library never connects to this address.
        consumer.setClientIP("127.0.0.1");
        consumer.setInstanceName(group);
        consumer.subscribe(topic, "*");
        consumer.registerMessageListener(
            (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
        consumer.start();
        return Map.of();
    }
}
