package dev.rmq.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

public class LinkageTest {
    /** `cargo xtask agent test` passes a directory of jars for each supported version. */
    static Stream<List<File>> releases() {
        String directories = System.getProperty("rmq.rocketmq");
        if (directories == null) {
            String[] classPath = System.getProperty("java.class.path").split(File.pathSeparator);
            return Stream.of(Stream.of(classPath).map(File::new).toList());
        }
        return Stream.of(directories.split(File.pathSeparator))
                .map(directory -> List.of(new File(directory).listFiles()));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("releases")
    public void everyRepairFitsEverySupportedVersion(List<File> jars) throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String module : List.of("core", "acl", "server")) {
            urls.add(Path.of("agent", module, "target/classes").toUri().toURL());
        }
        for (File jar : jars) {
            urls.add(jar.toURI().toURL());
        }
        try (var server =
                new URLClassLoader(
                        urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> versions = server.loadClass("org.apache.rocketmq.common.MQVersion");
            Object number = versions.getField("CURRENT_VERSION").get(null);
            String name =
                    (String) versions.getMethod("getVersionDesc", int.class).invoke(null, number);
            Version version = new Version(name);
            Linkage linkage = new Linkage(server, version);
            // Some versions have published only a part of their servers.
            boolean hasProxy = server.getResource("org/apache/rocketmq/proxy/") != null;
            boolean hasNameServer = server.getResource("org/apache/rocketmq/namesrv/") != null;

            Set<String> misfits = new TreeSet<>();
            misfits.addAll(linkage.misfits("dev.rmq.broker.GuardLoader"));
            misfits.addAll(linkage.misfits("dev.rmq.broker.BrokerRepairs"));
            if (hasNameServer) {
                misfits.addAll(linkage.misfits("dev.rmq.namesrv.NameServerMain"));
            }
            if (hasProxy || !version.isAtLeast("5.0.0")) {
                misfits.addAll(linkage.misfits("dev.rmq.install.JavaAgent"));
            }
            for (Repair repair : Repairs.ALL) {
                boolean isPublished =
                        switch (repair.stage) {
                            case PROXY -> hasProxy;
                            case NAME_SERVER, CONTROLLER -> hasNameServer;
                            default -> true;
                        };
                if (isPublished
                        && (version.isAtLeast("5.3.0") || !repair.className.contains(".acl."))) {
                    linkage.misfits(repair.className)
                            .forEach(it -> misfits.add(repair.name + ": " + it));
                }
                if (version.isAtLeast("5.3.0") && !linkage.isMeantFor(repair.className)) {
                    misfits.add(repair.name + " is left out");
                }
            }
            assertTrue(misfits.isEmpty(), () -> name + "\n" + String.join("\n", misfits) + "\n");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a removed class, store/ha/io/HAWriter, , ReplicationGuard",
        "a call, store/DefaultMessageStore, getConfirmOffsetDirectly, ReplicationGuard",
        "an override, store/ha/autoswitch/AutoSwitchHAService, maybeShrinkSyncStateSet,"
                + " ReplicationGuard",
        "an interface method, store/hook/PutMessageHook, executeBeforePutMessage, ClientWrites",
        "a private field, store/CommitLog, putMessageLock, Retention",
        "a private method, proxy/grpc/v2/client/ClientActivity, registerConsumer, UnknownConsumers",
        "a thread name, broker/BrokerController, EndTransactionThread_, ClientWrites",
        "a field of the provider, broker/processor/AdminBrokerProcessor, brokerController,"
                + " DenyByDefaultProvider",
    })
    public void aChangedRocketMqDoesNotFit(String kind, String type, String renamed, String name) {
        Repair repair =
                Repairs.ALL.stream().filter(it -> it.name.equals(name)).findFirst().orElseThrow();
        Linkage linkage = new Linkage(changed(type, renamed), Version.RUNNING);

        String misfits = linkage.misfits(repair.className).toString();
        assertTrue(
                misfits.contains(renamed == null ? type.replace('/', '.') : renamed),
                kind + ": " + misfits);
    }

    /** Returns RocketMQ with one name changed in a class, or without the class. */
    static ClassLoader changed(String type, String renamed) {
        return new ClassLoader(LinkageTest.class.getClassLoader()) {
            @Override
            public InputStream getResourceAsStream(String name) {
                if (!name.equals("org/apache/rocketmq/" + type + ".class")) {
                    return super.getResourceAsStream(name);
                }
                if (renamed == null) {
                    return null;
                }
                try (InputStream input = super.getResourceAsStream(name)) {
                    String bytes = new String(input.readAllBytes(), ISO_8859_1);
                    String other = bytes.replace(renamed, "X" + renamed.substring(1));
                    return new ByteArrayInputStream(other.getBytes(ISO_8859_1));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }

    @Test
    public void everyRepairButTheProviderHasAnInstallMethodForItsStage() throws Exception {
        for (Repair repair : Repairs.ALL) {
            String expected =
                    switch (repair.stage) {
                        case BROKER_CONFIG -> "Properties";
                        case BROKER -> "BrokerController";
                        case NAME_SERVER -> "NamesrvController";
                        case CONTROLLER -> "ControllerManager";
                        case RAFT_LOG -> "Thread";
                        case PROXY -> "ProxyParts";
                    };
            Class<?> type = getClass().getClassLoader().loadClass(repair.className);
            List<String> parameters =
                    Stream.of(type.getDeclaredMethods())
                            .filter(it ->
                                    it.getName().equals("install") && it.getParameterCount() == 1)
                            .map(it -> it.getParameterTypes()[0].getSimpleName())
                            .toList();
            boolean isProvider = repair.className.startsWith("dev.rmq.acl.");
            assertEquals(isProvider ? List.of() : List.of(expected), parameters, repair.name);
        }
    }

    @Test
    public void noClassEscapesTheCheckWithItsOwnReflectionOrThreadName() throws IOException {
        Pattern escape =
                Pattern.compile(
                        "getDeclared|getMethod\\(|forName\\(|FieldUtils|\"\\w+(Thread_|Service_?)\"");
        try (Stream<Path> files = Files.walk(Path.of("agent/server/src/main"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.endsWith("Internals.java")) {
                    assertFalse(escape.matcher(Files.readString(file)).find(), file.toString());
                }
            }
        }
    }
}
