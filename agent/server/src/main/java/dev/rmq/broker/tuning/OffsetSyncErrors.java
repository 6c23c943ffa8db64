package dev.rmq.broker.tuning;

import dev.rmq.install.Since;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.logging.ch.qos.logback.classic.Level;
import org.apache.rocketmq.logging.ch.qos.logback.classic.Logger;
import org.apache.rocketmq.logging.ch.qos.logback.classic.LoggerContext;
import org.apache.rocketmq.logging.ch.qos.logback.classic.turbo.TurboFilter;
import org.apache.rocketmq.logging.ch.qos.logback.core.spi.FilterReply;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.logging.org.slf4j.Marker;

/**
 * Drops the error that a 5.5.0 replica logs every ten seconds, because it cannot parse the master's
 * consumer offsets (apache/rocketmq#10284). The sidecar copies them instead.
 */
@Since("5.1.0")
final class OffsetSyncErrors extends TurboFilter {
    static void install(BrokerController broker) {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(new OffsetSyncErrors());
    }

    @Override
    public FilterReply decide(
            Marker marker,
            Logger logger,
            Level level,
            String format,
            Object[] arguments,
            Throwable cause) {
        boolean isKnown =
                "SyncConsumerOffset Exception, {}".equals(format)
                        && arguments[1].getClass().getSimpleName().equals("JSONException");
        return isKnown ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
