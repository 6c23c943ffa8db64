package dev.rmq.store;

import io.opentelemetry.api.metrics.Meter;

import org.apache.rocketmq.remoting.Configuration;

import java.util.Properties;

/**
 * Reports the state of the replication guard: in config keys for {@code rmq status}, and in a gauge
 * for Prometheus.
 *
 * <p>If {@link GuardLoader} never runs, the gauge is absent, and {@code rmqReplicationGuard} keeps
 * the value {@code expected} from broker.conf.
 */
final class GuardStatus {
    private static Configuration configuration;
    private static volatile boolean isComplete;

    private GuardStatus() {}

    /** Sets both keys, because a config file that the broker has saved holds earlier values. */
    static synchronized void onLoaded(Configuration brokerConfiguration, boolean isInstalled) {
        configuration = brokerConfiguration;
        publish("rmqReplicationGuard", isInstalled ? "true" : "failed");
        setComplete(isInstalled);
    }

    /** Records that this replica does not wait for topics and offsets. Its guard still works. */
    static synchronized void onMetadataGateFailed() {
        if (configuration != null) {
            setComplete(false);
        }
    }

    /** Adds the gauge to the broker's metrics. {@code meter} is null if they are disabled. */
    static void export(Meter meter) {
        if (meter != null) {
            meter.gaugeBuilder("rmq_replication_guard_complete")
                    .setDescription("1 if all parts of the replication guard are installed")
                    .ofLongs()
                    .buildWithCallback(gauge -> gauge.record(isComplete ? 1 : 0));
        }
    }

    private static void setComplete(boolean value) {
        isComplete = value;
        publish("rmqReplicationGuardComplete", String.valueOf(value));
    }

    private static void publish(String key, String value) {
        Properties marker = new Properties();
        marker.setProperty(key, value);
        configuration.registerConfig(marker);
    }
}
