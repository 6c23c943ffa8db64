package dev.rmq.store;

import static org.junit.Assert.assertEquals;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;

import org.apache.rocketmq.logging.org.slf4j.helpers.NOPLogger;
import org.apache.rocketmq.remoting.Configuration;
import org.junit.After;
import org.junit.Test;

import java.util.Collection;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

public class GuardStatusTest {
    private final Configuration configuration = new Configuration(NOPLogger.NOP_LOGGER);
    private final LastSample gauge = new LastSample();
    private final SdkMeterProvider metrics =
            SdkMeterProvider.builder()
                    .registerMetricReader(PeriodicMetricReader.create(gauge))
                    .build();

    @After
    public void stopMetrics() {
        metrics.close();
    }

    private void load(boolean isInstalled) {
        GuardStatus.onLoaded(configuration, isInstalled);
        GuardStatus.export(metrics.get("broker"));
    }

    /** Returns both config keys and the gauge. */
    private String reported() {
        metrics.forceFlush().join(30, TimeUnit.SECONDS);
        Properties keys = configuration.getAllConfigs();
        return String.join(
                " ",
                keys.getProperty("rmqReplicationGuard"),
                keys.getProperty("rmqReplicationGuardComplete"),
                gauge.text);
    }

    @Test
    public void anInstalledGuardIsComplete() {
        load(true);
        assertEquals("true true rmq_replication_guard_complete=1", reported());
    }

    @Test
    public void aFailedInstallationReplacesSavedKeys() {
        GuardStatus.onLoaded(configuration, true);
        load(false);
        assertEquals("failed false rmq_replication_guard_complete=0", reported());
    }

    @Test
    public void aFailedReplicationClientLeavesTheKeyThatCoordinatorsRead() {
        load(true);
        PromptHaClient.install(null, 1L, null);
        assertEquals("true false rmq_replication_guard_complete=0", reported());
    }

    private static final class LastSample implements MetricExporter {
        volatile String text;

        @Override
        public CompletableResultCode export(Collection<MetricData> samples) {
            MetricData sample = samples.iterator().next();
            long value = sample.getLongGaugeData().getPoints().iterator().next().getValue();
            text = sample.getName() + "=" + value;
            return flush();
        }

        @Override
        public AggregationTemporality getAggregationTemporality(InstrumentType type) {
            return AggregationTemporality.CUMULATIVE;
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            return flush();
        }
    }
}
