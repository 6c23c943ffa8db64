package dev.rmq.proxy;

import dev.rmq.agent.Background;
import dev.rmq.agent.Pod;
import dev.rmq.install.Since;

import org.apache.rocketmq.logging.ch.qos.logback.classic.Level;
import org.apache.rocketmq.logging.ch.qos.logback.classic.Logger;
import org.apache.rocketmq.logging.ch.qos.logback.classic.spi.ILoggingEvent;
import org.apache.rocketmq.logging.ch.qos.logback.core.Appender;
import org.apache.rocketmq.logging.ch.qos.logback.core.UnsynchronizedAppenderBase;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Limits how often a proxy logs one kind of warning or error.
 *
 * <p>A stock proxy logs each response that is too late, and its threads then wait for the log. That
 * makes further responses late, and clients repeat those requests, so the overload never ends.
 */
@Since("5.1.0")
final class RepeatedWarnings extends UnsynchronizedAppenderBase<ILoggingEvent> {
    static final int LINES_PER_INTERVAL = 20;
    private static final int INTERVAL_MS = 10_000;

    /** Messages of one kind have this many characters in common, before their arguments. */
    private static final int KIND_LENGTH = 32;

    /** This warning prints the response, which can contain message bodies. It is only counted. */
    private static final String LATE_RESPONSE = "client has cancelled the request";

    private final List<Appender<ILoggingEvent>> appenders = new ArrayList<>();
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    /** Replaces the appenders of the root logger. */
    RepeatedWarnings() {
        Logger root = (Logger) LoggerFactory.getLogger("ROOT");
        root.iteratorForAppenders().forEachRemaining(appenders::add);
        setContext(root.getLoggerContext());
        start();
        root.addAppender(this);
        appenders.forEach(root::detachAppender);
    }

    static void install(ProxyParts proxy) {
        RepeatedWarnings warnings = new RepeatedWarnings();
        Background.repeat("rmq-warnings", INTERVAL_MS, () -> warnings.endInterval(Pod.AGENT::log));
    }

    void endInterval(Consumer<String> log) {
        for (String kind : counts.keySet()) {
            int omitted = counts.remove(kind) - limit(kind);
            if (omitted > 0) {
                log.accept("log lines omitted: " + omitted + " of \"" + kind + "\"");
            }
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (!isOverLimit(event)) {
            appenders.forEach(appender -> appender.doAppend(event));
        }
    }

    @Override
    public void stop() {
        super.stop();
        appenders.forEach(Appender::stop);
    }

    private boolean isOverLimit(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(Level.WARN)) {
            return false;
        }

        String message = String.valueOf(event.getMessage());
        String kind = message.substring(0, Math.min(message.length(), KIND_LENGTH));
        return counts.merge(kind, 1, Integer::sum) > limit(kind);
    }

    private static int limit(String kind) {
        return kind.startsWith(LATE_RESPONSE) ? 0 : LINES_PER_INTERVAL;
    }
}
