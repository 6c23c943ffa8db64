package dev.rmq.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.json.Json;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

public class JsonLinesTest {
    @Test
    public void eachEventIsOneJsonLine() throws IOException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream lines = new JsonLines(new PrintStream(printed), "stderr", "WARN");
        String logged = "{\"time\":\"now\",\"message\":\"from Logback\"}";
        String awkward = "a \"quote\", a \\, a \t, a \u0001 and 主题";

        lines.print(awkward);
        lines.write((logged + "\n").getBytes(StandardCharsets.UTF_8));
        lines.println();
        lines.print("Exception in thread ");
        new IllegalStateException("outer", new IOException("two\nlines")).printStackTrace(lines);
        lines.println((Object) "afterwards");

        String[] events = printed.toString("UTF-8").split("\n");
        assertEquals(4, events.length);
        assertEquals(logged, events[0]);
        assertEquals(awkward, Json.parse(events[1]).get("message").text(""));
        Json failure = Json.parse(events[2]);
        assertEquals("ERROR", failure.get("level").text(""));
        assertTrue(failure.get("message").text("").startsWith("Exception in thread java.lang."));
        assertTrue(failure.get("exception").text("").contains("IOException: two\nlines\n\t"));
        assertEquals("afterwards", Json.parse(events[3]).get("message").text(""));
    }
}
