package dev.rmq.broker.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.Pod;
import dev.rmq.install.RequestHook;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;

/**
 * Flushes the file with the broker's ID before the controllers rely on it, and keeps a backup.
 *
 * <p>A broker that finds the file empty takes a new ID. If all brokers do so after a power loss,
 * the controllers wait for the old IDs for ever.
 */
final class DurableIdentity implements RequestHook {
    private final Path file;
    private final Path pending;
    private final Path backup;

    /** Restores an empty or truncated file. */
    DurableIdentity(String path) throws IOException {
        file = Paths.get(path);
        pending = Paths.get(path + "-temp");
        backup = Paths.get(path + ".bak");
        if (Files.notExists(file)) {
            // A rebuild or an operator has removed the identity.
            Files.deleteIfExists(backup);
            return;
        }

        String current = DurableFiles.readText(file);
        byte[] saved = DurableFiles.read(backup);
        if (saved.length > current.length() && new String(saved, UTF_8).startsWith(current)) {
            DurableFiles.write(file, saved);
            Pod.AGENT.log("restored " + file + " from its backup");
        }
    }

    /** An exception fails the request, and RocketMQ repeats it. */
    @Override
    public void doBeforeRequest(String controller, RemotingCommand request) {
        try {
            if (request.getCode() == RequestCode.CONTROLLER_APPLY_BROKER_ID) {
                DurableFiles.flush(pending);
            } else if (request.getCode() == RequestCode.CONTROLLER_REGISTER_BROKER) {
                byte[] identity = Files.readAllBytes(file);
                if (!Arrays.equals(identity, DurableFiles.read(backup))) {
                    DurableFiles.flush(file);
                    DurableFiles.write(backup, identity);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
