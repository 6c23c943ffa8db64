package dev.rmq.agent.remoting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A self-signed certificate for the host broker.example, valid for one day. */
final class TestCertificate {
    final SSLContext server;
    final String pem;

    /** {@code start} is the start of validity relative to now, as keytool takes it. */
    TestCertificate(Path directory, String start) throws Exception {
        Path file = directory.resolve("server.p12");
        String options =
                "-genkeypair -keyalg EC -dname CN=broker.example -startdate "
                        + start
                        + " -validity 1"
                        + " -storetype PKCS12 -storepass password -keystore";
        List<String> command = new ArrayList<>(Arrays.asList(options.split(" ")));
        command.add(0, Paths.get(System.getProperty("java.home"), "bin", "keytool").toString());
        command.add(file.toString());
        ProcessBuilder keytool =
                new ProcessBuilder(command).redirectError(directory.resolve("log").toFile());
        assertEquals(0, keytool.start().waitFor(), "exit code of keytool");

        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream input = Files.newInputStream(file)) {
            store.load(input, "password".toCharArray());
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, "password".toCharArray());
        server = SSLContext.getInstance("TLS");
        server.init(keys.getKeyManagers(), null, null);

        pem =
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("mykey").getEncoded())
                        + "\n-----END CERTIFICATE-----\n";
    }
}
