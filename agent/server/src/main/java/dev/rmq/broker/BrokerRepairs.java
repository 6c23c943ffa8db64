package dev.rmq.broker;

import dev.rmq.install.Installer;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;
import dev.rmq.install.Stage;
import dev.rmq.install.Version;

import io.opentelemetry.api.metrics.Meter;

import org.apache.rocketmq.broker.BrokerController;

import java.util.Properties;
import java.util.Set;

/** Installs a broker's repairs, and publishes the missing ones for `rmq status` and Prometheus. */
public final class BrokerRepairs {
    private BrokerRepairs() {}

    /** Takes a broker that has loaded its store, but has not started it. */
    public static void install(BrokerController broker) {
        Set<String> missing = Installer.install(Stage.BROKER, broker);
        publish(
                broker,
                "rmqMissingRepairs",
                missing.isEmpty() ? "none" : String.join(",", missing));
        if (Version.RUNNING.isAtLeast("5.1.0")) {
            Gauge.export(broker, missing);
        }
    }

    /** Returns the running config, with the keys that RocketMQ ignores. */
    public static Properties settings(BrokerController broker) {
        return Internals.call(configuration(broker), "remoting.Configuration#getAllConfigs(0)");
    }

    /** Sets a key of the running config. */
    public static void publish(BrokerController broker, String key, String value) {
        settings(broker).setProperty(key, value);
    }

    private static Object configuration(BrokerController broker) {
        return Internals.call(broker, "broker.BrokerController#getConfiguration(0)");
    }

    @Since("5.1.0")
    private static final class Gauge {
        static void export(BrokerController broker, Set<String> missing) {
            Meter meter = broker.getBrokerMetricsManager().getBrokerMeter();
            if (meter != null) {
                meter.gaugeBuilder("rmq_missing_repairs")
                        .setDescription("Repairs of the agent that the broker runs without")
                        .ofLongs()
                        .buildWithCallback(gauge -> gauge.record(missing.size()));
            }
        }
    }
}
