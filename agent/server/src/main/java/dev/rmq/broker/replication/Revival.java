package dev.rmq.broker.replication;

import dev.rmq.install.Internals;

import org.apache.rocketmq.broker.processor.AckMessageProcessor;
import org.apache.rocketmq.broker.processor.PopReviveService;

import java.util.HashMap;
import java.util.Map;

/** Tells {@link BackgroundWrites} when the revival of POP messages ends its round. */
final class Revival {
    private final AckMessageProcessor processor;

    /** The checkpoints that each revival is processing, by the name of its thread. */
    private final Map<String, Map<?, ?>> inFlight = new HashMap<>();

    Revival(AckMessageProcessor processor) {
        this.processor = processor;
        for (PopReviveService service : processor.getPopReviveServices()) {
            inFlight.put(
                    service.getServiceName(),
                    Internals.read(
                            service, "broker.processor.PopReviveService#inflightReviveRequestMap"));
        }
    }

    /** Returns true if the calling revival must abandon its round. The next round repeats it. */
    boolean isStopped() {
        // The revival commits its offset unless it is switched off, which a shutdown does not do.
        if (processor.getPopReviveServices()[0].isStopped()) {
            processor.setPopReviveServiceStatus(false);
        }
        if (processor.isPopReviveServiceRunning()) {
            return false;
        }

        // RocketMQ never removes an abandoned checkpoint, and waits forever once there are four.
        inFlight.get(Thread.currentThread().getName()).clear();
        return true;
    }
}
