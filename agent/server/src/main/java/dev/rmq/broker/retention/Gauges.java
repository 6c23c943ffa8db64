package dev.rmq.broker.retention;

import dev.rmq.agent.EventLoop;
import dev.rmq.install.Since;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;

import java.util.function.BiConsumer;

/** Adds the state to a broker's built-in metrics, which RocketMQ has from 5.1.0 on. */
@Since("5.1.0")
final class Gauges {
    private static final AttributeKey<String> KIND = AttributeKey.stringKey("kind");
    private static final AttributeKey<String> GROUP = AttributeKey.stringKey("consumer_group");
    private static final AttributeKey<String> TOPIC = AttributeKey.stringKey("topic");

    private final Retention retention;
    private final Meter meter;

    private Gauges(Retention retention, Meter meter) {
        this.retention = retention;
        this.meter = meter;
    }

    static void export(Retention retention) {
        Meter meter = retention.controller.getBrokerMetricsManager().getBrokerMeter();
        if (meter != null) {
            new Gauges(retention, meter).register();
        }
    }

    private void register() {
        meter.gaugeBuilder("rmq_cleaner_idle_seconds")
                .setDescription("Time since the last decision about which files to delete")
                .buildWithCallback(
                        gauge -> gauge.record((EventLoop.now() - retention.succeededAt) / 1000));
        ofMaster(
                "rmq_log_held_percent",
                "Share of the room for messages that a backlog keeps; sends are rejected at 100",
                (cleaner, gauge) -> {
                    for (Hold hold : Report.largest(cleaner)) {
                        gauge.record(
                                Report.percent(hold, retention.disk),
                                Attributes.of(
                                        KIND, hold.kind, GROUP, hold.group, TOPIC, hold.topic));
                    }
                });
        ofMaster(
                "rmq_dead_letters",
                "Dead letters that are neither read nor discarded",
                (cleaner, gauge) ->
                        cleaner.deadLetterCounts.forEach((group, count) ->
                                gauge.record(count, Attributes.of(GROUP, group))));
        ofMaster(
                "rmq_open_transaction_seconds",
                "Age of the oldest transaction that a check has not ended",
                (cleaner, gauge) -> {
                    long since = retention.transactions.openSince;
                    gauge.record(since == 0 ? 0 : (System.currentTimeMillis() - since) / 1000);
                });
    }

    private void ofMaster(
            String name,
            String description,
            BiConsumer<Cleaner, ObservableDoubleMeasurement> reader) {
        meter.gaugeBuilder(name)
                .setDescription(description)
                .buildWithCallback(gauge -> {
                    Cleaner cleaner = retention.cleaner;
                    if (cleaner != null) {
                        reader.accept(cleaner, gauge);
                    }
                });
    }
}
