package dev.rmq.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.rocketmq.logging.ch.qos.logback.classic.Level;
import org.apache.rocketmq.logging.ch.qos.logback.classic.Logger;
import org.apache.rocketmq.logging.ch.qos.logback.classic.spi.ILoggingEvent;
import org.apache.rocketmq.logging.ch.qos.logback.core.read.ListAppender;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

public class RepeatedWarningsTest {
    private static final int LIMIT = RepeatedWarnings.LINES_PER_INTERVAL;

    private final Logger root = (Logger) LoggerFactory.getLogger("ROOT");
    private final Logger logger = (Logger) LoggerFactory.getLogger("repeated");
    private final ListAppender<ILoggingEvent> file = new ListAppender<>();
    private final ListAppender<ILoggingEvent> stdout = new ListAppender<>();
    private final List<String> summaries = new ArrayList<>();
    private RepeatedWarnings warnings;

    @BeforeEach
    public void install() throws Exception {
        logger.setLevel(Level.INFO);
        root.detachAndStopAllAppenders();
        for (ListAppender<ILoggingEvent> appender : Arrays.asList(file, stdout)) {
            appender.start();
            root.addAppender(appender);
        }
        warnings = new RepeatedWarnings();
    }

    @AfterEach
    public void remove() {
        root.detachAndStopAllAppenders();
    }

    @Test
    public void eachKindOfWarningHasItsOwnLimitInEachInterval() {
        for (int i = 0; i < LIMIT + 5; i++) {
            logger.error("error when renew. handle:{}", i);
            logger.warn("remove timeout request, ResponseFuture " + i);
            logger.info("registered {}", i);
        }
        logger.warn("another warning");
        warnings.endInterval(summaries::add);
        logger.error("error when renew. handle:{}", "later");
        warnings.endInterval(summaries::add);

        assertEquals(2 * LIMIT + (LIMIT + 5) + 2, file.list.size());
        assertEquals(file.list, stdout.list);
        Collections.sort(summaries);
        assertEquals(
                Arrays.asList(
                        "log lines omitted: 5 of \"error when renew. handle:{}\"",
                        "log lines omitted: 5 of \"remove timeout request, Response\""),
                summaries);
    }

    @Test
    public void aLateResponseIsCountedButNeverPrinted() {
        logger.warn("client has cancelled the request. response to write: {}", "a message body");
        warnings.endInterval(summaries::add);

        assertEquals(Collections.emptyList(), file.list);
        assertEquals(
                Arrays.asList("log lines omitted: 1 of \"client has cancelled the request\""),
                summaries);
    }
}
