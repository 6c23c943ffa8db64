package dev.rmq.store;

import org.apache.rocketmq.broker.processor.PopBufferMergeService;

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
final class IdleCheckpoints<K, V> extends ConcurrentHashMap<K, V> {
    private static final long serialVersionUID = 1L;

    /** The service must not have started. */
    static void install(PopBufferMergeService service) throws ReflectiveOperationException {
        ReplicationGuard.field(PopBufferMergeService.class, "buffer")
                .set(service, new IdleCheckpoints<>());
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return isEmpty() ? Collections.emptySet() : super.entrySet();
    }
}
