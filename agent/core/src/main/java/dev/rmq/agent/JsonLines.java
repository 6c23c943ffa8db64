package dev.rmq.agent;

import dev.rmq.agent.json.Json;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UnsupportedEncodingException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;

/** Prints each line as a JSON object with the fields of the servers' Logback pattern. */
public final class JsonLines extends PrintStream {
    static final boolean IS_ENABLED = "json".equals(System.getenv("RMQ_LOG_FORMAT"));

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSXXX");

    /** Logback writes each event with one call, and starts it with these bytes. */
    private static final byte[] EVENT_START = "{\"time\":\"".getBytes(StandardCharsets.UTF_8);

    private final Encoder encoder;

    JsonLines(PrintStream target, String logger, String level) throws UnsupportedEncodingException {
        this(new Encoder(target, logger, level));
    }

    private JsonLines(Encoder encoder) throws UnsupportedEncodingException {
        super(encoder, false, "UTF-8");
        this.encoder = encoder;
    }

    /** Replaces stdout and stderr, if the container asks for JSON. */
    public static void install() {
        if (IS_ENABLED) {
            try {
                System.setOut(new JsonLines(System.out, "stdout", "INFO"));
                System.setErr(new JsonLines(System.err, "stderr", "WARN"));
            } catch (UnsupportedEncodingException e) {
                throw new AssertionError("every JVM supports UTF-8", e);
            }
        }
    }

    /**
     * {@link Throwable#printStackTrace} passes the exception itself, and then each further line.
     */
    @Override
    public void println(Object value) {
        if (value instanceof Throwable) {
            encoder.printException((Throwable) value);
        } else if (!encoder.isPartOfLastException(String.valueOf(value))) {
            super.println(value);
        }
    }

    private static final class Encoder extends OutputStream {
        private final PrintStream target;
        private final String logger;
        private final String level;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private String lastTrace = "";

        Encoder(PrintStream target, String logger, String level) {
            this.target = target;
            this.logger = logger;
            this.level = level;
        }

        @Override
        public synchronized void write(int next) {
            if (next != '\n') {
                line.write(next);
            } else if (line.size() > 0) {
                print(level, takeLine(), "");
            }
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            boolean isEvent = length > EVENT_START.length && bytes[offset + length - 1] == '\n';
            for (int i = 0; isEvent && i < EVENT_START.length; i++) {
                isEvent = bytes[offset + i] == EVENT_START[i];
            }
            if (isEvent) {
                target.write(bytes, offset, length);
                target.flush();
                return;
            }
            for (int i = 0; i < length; i++) {
                write(bytes[offset + i]);
            }
        }

        void printException(Throwable exception) {
            StringWriter trace = new StringWriter();
            exception.printStackTrace(new PrintWriter(trace));
            synchronized (this) {
                lastTrace = trace.toString();
                print("ERROR", takeLine() + exception, lastTrace);
            }
        }

        synchronized boolean isPartOfLastException(String text) {
            return lastTrace.contains("\n" + text + "\n");
        }

        private String takeLine() {
            String text = new String(line.toByteArray(), StandardCharsets.UTF_8);
            line.reset();
            return text;
        }

        private void print(String eventLevel, String message, String trace) {
            Map<String, String> event = new LinkedHashMap<>();
            event.put("time", TIME.format(OffsetDateTime.now()));
            event.put("level", eventLevel);
            event.put("thread", Thread.currentThread().getName());
            event.put("logger", logger);
            event.put("message", message);
            event.put("exception", trace);
            byte[] bytes = (Json.write(event) + "\n").getBytes(StandardCharsets.UTF_8);
            target.write(bytes, 0, bytes.length);
            target.flush();
        }
    }
}
