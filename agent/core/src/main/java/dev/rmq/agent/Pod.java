package dev.rmq.agent;

import dev.rmq.agent.ha.Group;
import dev.rmq.agent.ha.Member;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.function.Consumer;

/** The agent's files in a Pod: broker configs, the log, and the state that probe.sh reads. */
public final class Pod {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS ");
    private static final String CONFIG_SUFFIX = ".conf";

    /** The view of the agent inside a server's JVM, whose log it shares. */
    public static final Pod AGENT = new Pod("rmq-agent: ");

    private final String name = System.getenv("POD_NAME");
    private final Path health = Paths.get("/tmp/rmq-health");
    private final Path restart = Paths.get("/tmp/must-restart");
    private final File preStop = new File("/tmp/rmq-switchover");
    private final String logPrefix;

    /** Creates the view of the Pod that POD_NAME names. */
    public Pod(String logPrefix) {
        this.logPrefix = logPrefix;
    }

    /** Ends the server at once. `kubectl describe` shows the reason. */
    public static void exit(String reason) {
        System.out.println(reason);
        File message = new File("/dev/termination-log");
        try {
            if (message.canWrite()) {
                Files.write(message.toPath(), (reason + "\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            AGENT.log("cannot write the termination message: " + e);
        }
        Runtime.getRuntime().halt(1);
    }

    /** Returns true for this Pod's own addresses, or if they cannot be listed. */
    public static boolean hasAddress(InetAddress address) {
        try {
            return address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return true;
        }
    }

    public void log(String line) {
        // Server responses can contain line breaks; one decision stays one line.
        String time = JsonLines.IS_ENABLED ? "" : TIME.format(LocalTime.now());
        System.out.println(time + logPrefix + line.replaceAll("\\p{Cntrl}", " "));
    }

    public void log(String format, Object... arguments) {
        log(String.format(Locale.ROOT, format, arguments));
    }

    /** Returns the config that the broker started with. The ConfigMap may be newer. */
    public Properties config() throws IOException {
        for (String path : new String[] {"/run/broker", "/run/rocketmq/" + name}) {
            if (Files.isReadable(Paths.get(path + CONFIG_SUFFIX))) {
                return read(Paths.get(path + CONFIG_SUFFIX));
            }
        }
        // Standalone and DLedger brokers keep no copy.
        return read(Paths.get("/etc/rocketmq", name + CONFIG_SUFFIX));
    }

    /** Returns the broker group, with the members that the ConfigMap lists now. */
    public Group group() throws IOException {
        List<Member> members = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Paths.get("/etc/rocketmq"), "*" + CONFIG_SUFFIX)) {
            for (Path file : files) {
                String fileName = file.getFileName().toString();
                members.add(
                        Group.member(
                                fileName.substring(0, fileName.length() - CONFIG_SUFFIX.length()),
                                read(file)));
            }
        }
        return new Group(name, config(), members);
    }

    /** Reads the group again, unless the kubelet is replacing the files just now. */
    void reloadGroup(Consumer<Group> consumer) {
        try {
            consumer.accept(group());
        } catch (IOException e) {
            log("cannot reload the broker configs: " + e);
        }
    }

    public static Properties read(Path file) throws IOException {
        Properties properties = new Properties();
        try (InputStream input = Files.newInputStream(file)) {
            properties.load(input);
        }
        return properties;
    }

    /** Removes the state of the server's previous run: /tmp outlives a container. */
    public void clearState() throws IOException {
        Files.deleteIfExists(health);
        Files.deleteIfExists(restart);
        Files.deleteIfExists(preStop.toPath());
    }

    public void reportHealth(boolean isAlive, boolean isReady) {
        write(
                health,
                System.currentTimeMillis() / 1000
                        + (isAlive ? " alive" : "")
                        + (isReady ? " ready" : ""));
    }

    void requestRestart(String reason) {
        write(restart, reason);
    }

    public boolean isPreStopWaiting() {
        return preStop.exists();
    }

    void finishPreStop() {
        if (!preStop.delete()) {
            log("cannot delete " + preStop);
        }
    }

    private void write(Path file, String line) {
        try {
            Path temporary = Paths.get(file + ".new");
            Files.write(temporary, (line + "\n").getBytes(StandardCharsets.UTF_8));
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            log("cannot write " + file + ": " + e);
        }
    }
}
