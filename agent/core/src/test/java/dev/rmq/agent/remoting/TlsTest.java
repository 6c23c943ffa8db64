package dev.rmq.agent.remoting;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

import javax.net.ssl.SSLHandshakeException;

public class TlsTest {
    @TempDir Path directory;

    @Test
    public void verifiesEveryServerOutsideThePod() throws Exception {
        TestCertificate trusted =
                new TestCertificate(Files.createTempDirectory(directory, ""), "-1H");
        TestCertificate foreign =
                new TestCertificate(Files.createTempDirectory(directory, ""), "-1H");
        Tls tls = new Tls(file(trusted.pem));

        handshake(tls, trusted, "peer");
        assertThrows(SSLHandshakeException.class, () -> handshake(tls, foreign, "peer"));
        handshake(tls, foreign, "127.0.0.1");
        handshake(new Tls(file(trusted.pem + foreign.pem)), foreign, "peer");
        handshake(new Tls(""), foreign, "peer");
    }

    @Test
    public void anUnusableCaFileIsAnErrorThatNamesIt() throws Exception {
        for (String path : new String[] {file(""), file("text"), directory.toFile() + "/absent"}) {
            String message =
                    assertThrows(GeneralSecurityException.class, () -> new Tls(path)).getMessage();
            assertTrue(message.contains("needs a PEM CA certificate in " + path), message);
        }
    }

    private String file(String text) throws Exception {
        return Files.write(Files.createTempFile(directory, "", ""), text.getBytes(UTF_8))
                .toString();
    }

    /** Connects over loopback. {@code host} only tells {@link Tls} who the server is. */
    private static void handshake(Tls tls, TestCertificate certificate, String host)
            throws Exception {
        MockServer server = new MockServer(certificate.server, MockServer.Peer::echo);
        String[] address = server.address().split(":");
        try (Socket tcp = new Socket(address[0], Integer.parseInt(address[1]))) {
            tls.handshake(tcp, host);
        } finally {
            server.stop();
        }
    }
}
