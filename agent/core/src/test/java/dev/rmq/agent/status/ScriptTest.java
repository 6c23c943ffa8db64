package dev.rmq.agent.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Base64;
import java.util.Collections;

/** Runs collect.sh with the committed jar, from standard input. */
public class ScriptTest {
    @TempDir Path folder;

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** Returns the exit status and the output. No temporary file may remain. */
    private String run(String options) throws IOException, InterruptedException {
        byte[] jar = Files.readAllBytes(Paths.get("agent/rmq-collector.jar"));
        String script =
                read(Paths.get("agent/scripts/collect.sh"))
                        .replace("@OPTIONS@", options)
                        .replace("@JAR@", Base64.getMimeEncoder().encodeToString(jar));
        File input =
                Files.write(
                                Files.createTempFile(folder, "", ""),
                                script.getBytes(StandardCharsets.UTF_8))
                        .toFile();
        File output = Files.createTempFile(folder, "", "").toFile();
        File temporary = Files.createTempDirectory(folder, "").toFile();
        ProcessBuilder shell =
                new ProcessBuilder("sh")
                        .redirectInput(input)
                        .redirectOutput(output)
                        .redirectErrorStream(true);
        shell.environment().keySet().retainAll(Collections.singleton("PATH"));
        shell.environment().put("TMPDIR", temporary.toString());
        shell.environment().put("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC");
        int status = shell.start().waitFor();
        assertEquals(0, temporary.list().length);
        return status + " " + read(output.toPath());
    }

    @Test
    public void printsOnlyTheSnapshot() throws IOException, InterruptedException {
        // The port is out of range, so the collector opens no connection.
        String result = run("RMQ_NAMESRV='127.0.0.1:99999'");
        assertTrue(result.matches("0 \\{\"rmqSnapshot\":1,.*\"responded\":false.*}\n"), result);
    }

    @Test
    public void explainsAMissingNameServer() throws IOException, InterruptedException {
        String result = run("");
        assertTrue(result.startsWith("2 rmq collector: no name server address"), result);
    }

    @Test
    public void explainsAMissingJava() throws IOException, InterruptedException {
        String result = run("PATH=/no-such-directory");
        assertTrue(result.startsWith("2 rmq collector: java is not on the PATH"), result);
    }
}
