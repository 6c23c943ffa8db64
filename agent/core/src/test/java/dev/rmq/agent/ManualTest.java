package dev.rmq.agent;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The manual quotes log lines that the agent really writes. */
public class ManualTest {
    private static final Pattern QUOTE = Pattern.compile("`([^`\n]*…[^`\n]*)`");

    @Test
    public void everyQuotedLogLineIsInTheSource() throws IOException {
        StringBuilder code = new StringBuilder();
        for (String module : List.of("core", "server")) {
            try (Stream<Path> files = Files.walk(Path.of("agent", module, "src/main"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    code.append(Files.readString(file));
                }
            }
        }
        for (String page : new String[] {"docs/coordinator.md", "docs/zh/coordinator.md"}) {
            Matcher quote = QUOTE.matcher(Files.readString(Path.of(page)));
            int quotes = 0;
            for (; quote.find(); quotes++) {
                for (String piece : quote.group(1).split(":? ?…:? ?")) {
                    assertTrue(code.indexOf(piece) >= 0, page + " quotes: " + piece);
                }
            }
            assertTrue(quotes > 6, page);
        }
    }
}
