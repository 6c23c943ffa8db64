package dev.rmq.agent.remoting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.remoting.MockServer.Peer;
import dev.rmq.agent.remoting.Response.Outcome;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.net.ssl.SSLContext;

/** Runs every test over plain TCP and over TLS. */
@ParameterizedClass(name = "tls={0}")
@ValueSource(booleans = {false, true})
@Timeout(30)
public class ClientTest {
    /** For requests that are expected to time out. */
    private static final int SHORT_MS = 1_000;

    /** Longer than the test's timeout: a test fails if the client waits for this long. */
    private static final int LONG_MS = 600_000;

    private static final Request PING = request("ping");
    private static final Request PROBE = new Request(RequestCode.TCP_PROBE);

    @TempDir static Path directory;

    private static SSLContext serverTls;

    @Parameter boolean useTls;

    private final List<MockServer> servers = new ArrayList<>();
    private Client client;

    /** The certificate is self-signed, expired and for another host. The client must accept it. */
    @BeforeAll
    public static void createCertificate() throws Exception {
        serverTls = new TestCertificate(Files.createTempDirectory(directory, ""), "-2y").server;
    }

    @BeforeEach
    public void createClient() throws Exception {
        client = new Client(useTls, null);
    }

    @AfterEach
    public void stopServers() throws Exception {
        for (MockServer server : servers) {
            server.stop();
        }
    }

    @Test
    public void sendsTheRequestAndDecodesTheResponse() throws Exception {
        CompletableFuture<Peer> received = new CompletableFuture<>();
        MockServer server =
                serve(peer -> {
                    peer.readRequest();
                    received.complete(peer);
                    String members =
                            "\"code\":22,\"remark\":\"not"
                                    + " found\",\"extFields\":{\"offset\":\"7\"}";
                    peer.write(peer.response(members, "响应".getBytes(UTF_8)));
                });

        Response response = call(server, new Request(14, "请求").with("topic", "订单"), LONG_MS);

        assertEquals(14, received.get().header.get("code").number(-1));
        assertEquals("{\"topic\":\"订单\"}", received.get().header.get("extFields").toString());
        assertEquals("请求", new String(received.get().body, UTF_8));
        assertEquals(Outcome.ANSWERED, response.outcome);
        assertEquals(22, response.code);
        assertEquals("not found", response.remark);
        assertEquals("7", response.fields.get("offset").text(""));
        assertEquals("响应", response.text());
    }

    @Test
    public void sendsTheSignature() throws Exception {
        Signer signer = new Signer("admin", "secret");
        client = new Client(useTls, signer);

        Response response = call(serve(Peer::echo), PING, LONG_MS);

        assertEquals(
                signer.signedFields(PING).get("Signature"),
                response.fields.get("Signature").text(""));
    }

    @Test
    public void signsNoReadOfANameServer() throws Exception {
        client = new Client(useTls, new Signer("admin", "secret"));
        MockServer server = serve(Peer::echo);

        for (int code : new int[] {101, 105, 106, 206, 219}) {
            assertEquals("{}", call(server, new Request(code), LONG_MS).fields.toString());
        }
        for (int code : new int[] {100, 102, 104, 205, 1002, 1005, 1006, 1013}) {
            assertTrue(
                    call(server, new Request(code), LONG_MS).fields.get("Signature").isPresent());
        }
        assertTrue(
                call(server, new Request(105).forProxy(), LONG_MS)
                        .fields
                        .get("Signature")
                        .isPresent());
    }

    @Test
    public void transfersBodiesOfSeveralMegabytes() throws Exception {
        String body = text(12 << 20);

        assertTrue(
                body.equals(call(serve(Peer::echo), request(body), LONG_MS).text()),
                "the body changed");
    }

    @Test
    public void reusesTheConnection() throws Exception {
        MockServer server = serve(Peer::echo);
        for (int i = 0; i < 5; i++) {
            assertEchoes(server, "request " + i);
        }

        assertEquals(1, server.connections());
    }

    @Test
    public void concurrentCallersGetTheirOwnResponses() throws Exception {
        MockServer server = serve(Peer::echo);
        List<CompletableFuture<Void>> callers = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            String caller = "caller " + i;
            Runnable calls =
                    () -> {
                        for (int j = 0; j < 10; j++) {
                            assertEchoes(server, caller + ", request " + j);
                        }
                    };
            callers.add(CompletableFuture.runAsync(calls, task -> Client.daemon(task).start()));
        }

        callers.forEach(CompletableFuture::join);
    }

    @Test
    public void readsAResponseWithABinaryHeader() throws Exception {
        MockServer server =
                serve(peer -> {
                    peer.readRequest();
                    ByteBuffer frame = ByteBuffer.allocate(44).putInt(40).putInt(1 << 24 | 32);
                    frame.putShort((short) 22).put((byte) 0).putShort((short) 500);
                    frame.putInt((int) peer.header.get("opaque").number(-1)).putInt(1);
                    frame.putInt(3).put("why".getBytes(UTF_8));
                    frame.putInt(8).putShort((short) 1).put((byte) 'k').putInt(1).put((byte) 'v');
                    peer.write(frame.put("body".getBytes(UTF_8)).array());
                });

        Response response = call(server, PING, LONG_MS);
        assertEquals("rejected the request (code 22): why", response.problem());
        assertEquals("v", response.fields.get("k").text(""));
        assertEquals("body", response.text());
    }

    @Test
    public void skipsServerRequestsAndResponsesToOtherRequests() throws Exception {
        MockServer server =
                serve(peer -> {
                    peer.readRequest();
                    peer.write(
                            MockServer.frame(
                                    "{\"flag\":2,\"opaque\":" + peer.header.get("opaque") + "}",
                                    new byte[1]));
                    peer.write(MockServer.frame("{\"flag\":1,\"opaque\":-7}", new byte[1]));
                    peer.write(peer.response("\"code\":0", peer.body));
                });

        assertEchoes(server, "mine");
    }

    @Test
    public void reconnectsWhenTheServerHasClosedAnIdleConnection() throws Exception {
        MockServer server = serve(Peer::echo);
        assertEchoes(server, "first");
        server.closeConnections();

        assertEchoes(server, "second");
        assertEquals(2, server.connections());
    }

    @Test
    public void aServerThatIsFrozenBeforeTheHandshakeTimesOut() throws Exception {
        MockServer server = serve(peer -> {});

        // The second call finds the first TLS handshake still pending.
        assertEquals(Outcome.NO_RESPONSE, call(server, PING, SHORT_MS).outcome);
        assertEquals(Outcome.NO_RESPONSE, call(server, PING, SHORT_MS).outcome);
        assertEquals(Outcome.ANSWERED, call(server, PROBE, LONG_MS).outcome);
    }

    @Test
    public void aServerThatFreezesLaterTimesOutAndItsConnectionIsDiscarded() throws Exception {
        MockServer server = serve(Peer::echoOnce);
        assertEchoes(server, "first");

        assertEquals(Outcome.NO_RESPONSE, call(server, PING, SHORT_MS).outcome);
        assertEchoes(server, "on a new connection");
    }

    @Test
    public void aBlockedWriteTimesOut() throws Exception {
        MockServer server = serve(Peer::echoOnce);
        assertEchoes(server, "first");

        assertEquals(Outcome.NO_RESPONSE, call(server, request(text(15 << 20)), SHORT_MS).outcome);
    }

    @Test
    public void aTricklingResponseTimesOut() throws Exception {
        MockServer server =
                serve(peer -> {
                    peer.echoOnce();
                    peer.readRequest();
                    for (byte next : peer.response("\"code\":0", new byte[100_000])) {
                        peer.write(new byte[] {next});
                        Thread.sleep(10);
                    }
                });
        assertEchoes(server, "first");

        assertEquals(Outcome.NO_RESPONSE, call(server, PING, SHORT_MS).outcome);
    }

    @Test
    public void aHandshakeSlowerThanTheDeadlineServesALaterRequest() throws Exception {
        assumeTrue(useTls);
        CountDownLatch resume = new CountDownLatch(1);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        MockServer server =
                serve(peer -> {
                    // Later connections never finish their handshakes.
                    if (isFirst.getAndSet(false)) {
                        resume.await();
                        peer.echo();
                    }
                });
        assertEquals(Outcome.NO_RESPONSE, call(server, PING, SHORT_MS).outcome);
        resume.countDown();

        Response response;
        do {
            response = call(server, PING, SHORT_MS);
        } while (!response.isAnswered());
        assertEquals("ping", response.text());
    }

    @Test
    public void aResponseAboveTheLimitIsReportedWithItsSize() throws Exception {
        MockServer server =
                serve(peer -> {
                    peer.readRequest();
                    peer.write(lengths((16 << 20) + 1, 2));
                });

        Response response = call(server, PING, LONG_MS);
        assertFalse(response.isSuccess());
        assertEquals("the response has 16777217 bytes; the limit is 16777216", response.remark);
    }

    @Test
    public void invalidFramesFailWithoutWaitingForTheDeadline() throws Exception {
        byte[][] frames = {
            lengths(-1, 2),
            lengths(0, 0),
            lengths(10, 7),
            lengths(10, -1),
            lengths(4, 1 << 24),
            MockServer.frame("{\"code\":", new byte[0]),
            "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8)
        };
        for (byte[] frame : frames) {
            MockServer server =
                    serve(peer -> {
                        peer.readRequest();
                        peer.write(frame);
                    });

            assertEquals(Outcome.NO_RESPONSE, call(server, PING, LONG_MS).outcome);
        }
    }

    @Test
    public void aTruncatedResponseIsNotReturned() throws Exception {
        MockServer server =
                serve(peer -> {
                    peer.readRequest();
                    byte[] response = peer.response("\"code\":0", new byte[10]);
                    peer.write(Arrays.copyOf(response, response.length - 1));
                    peer.close();
                });

        assertEquals(Outcome.NO_RESPONSE, call(server, PING, LONG_MS).outcome);
    }

    @Test
    public void aClosedPortIsRefusedDespiteAnIdleConnection() throws Exception {
        MockServer server = serve(Peer::echo);
        assertEchoes(server, "first");
        server.stopListening();
        assertEquals(Outcome.REFUSED, call(server, PROBE, LONG_MS).outcome);

        server.closeConnections();
        assertEquals(Outcome.REFUSED, call(server, PING, LONG_MS).outcome);
    }

    @Test
    public void aConnectionThatTimesOutIsUnreachable() throws Exception {
        // Linux drops SYN packets while the accept queue is full.
        assumeTrue(System.getProperty("os.name").equals("Linux"));
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Response response;
            do {
                response = client.call(MockServer.address(full), PROBE, 2 * SHORT_MS);
            } while (response.isAnswered());

            assertEquals(Outcome.UNREACHABLE, response.outcome);
        }
    }

    @Test
    public void aMalformedAddressIsNotAConnectFailure() {
        for (String address :
                new String[] {"", "127.0.0.1", "9876", "127.0.0.1:", "127.0.0.1:70000"}) {
            Response response = client.call(address, PING, LONG_MS);

            assertEquals(Outcome.UNRESOLVED, response.outcome, address);
            assertFalse(response.isConnectFailure(), address);
        }
    }

    private MockServer serve(MockServer.Script script) throws IOException {
        MockServer server = new MockServer(useTls ? serverTls : null, script);
        servers.add(server);
        return server;
    }

    private Response call(MockServer server, Request request, int timeoutMillis) {
        return client.call(server.address(), request, timeoutMillis);
    }

    private void assertEchoes(MockServer server, String body) {
        assertEquals(body, call(server, request(body), LONG_MS).text());
    }

    private static Request request(String body) {
        return new Request(RequestCode.GET_BROKER_CONFIG, body);
    }

    private static String text(int length) {
        StringBuilder text = new StringBuilder(length);
        while (text.length() < length) {
            text.append(text.length());
        }
        return text.toString();
    }

    private static byte[] lengths(int frame, int header) {
        return ByteBuffer.allocate(8).putInt(frame).putInt(header).array();
    }
}
