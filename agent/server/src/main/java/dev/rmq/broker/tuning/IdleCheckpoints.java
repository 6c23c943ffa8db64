package dev.rmq.broker.tuning;

import dev.rmq.install.Internals;
import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A buffer of POP checkpoints that costs nothing to scan while it is empty.
 *
 * <p>RocketMQ scans its buffer every 5 ms. From the first POP request on, the table has at least
 * 32,768 slots, and it never shrinks.
 */
@Since("5.0.0")
final class IdleCheckpoints<K, V> extends ConcurrentHashMap<K, V> {
    private static final long serialVersionUID = 1L;

    /** The service must not have started. */
    static void install(BrokerController broker) {
        Internals.write(
                broker.getPopMessageProcessor().getPopBufferMergeService(),
                "broker.processor.PopBufferMergeService#buffer",
                new IdleCheckpoints<>());
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return isEmpty() ? Collections.emptySet() : super.entrySet();
    }
}
