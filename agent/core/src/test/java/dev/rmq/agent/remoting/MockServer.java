package dev.rmq.agent.remoting;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.json.Json;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * A loopback server that runs a script for each connection. Only the client or the script closes a
 * connection before the test ends.
 */
final class MockServer {
    /** The server's side of one connection. */
    interface Script {
        void run(Peer peer) throws IOException, InterruptedException;
    }

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    /** Also keeps the TLS sockets reachable: their finalizer would close them. */
    private final List<Peer> accepted = new CopyOnWriteArrayList<>();

    private final ExecutorService executor = Executors.newCachedThreadPool(Client::daemon);
    private final Thread acceptor;

    /** Starts a server. {@code tls} is null for plain TCP. */
    MockServer(SSLContext tls, Script script) throws IOException {
        acceptor = Client.daemon(() -> accept(tls, script));
        acceptor.start();
    }

    private void accept(SSLContext tls, Script script) {
        try {
            while (true) {
                Peer peer = new Peer(listener.accept(), tls);
                accepted.add(peer);
                executor.submit(() -> {
                    script.run(peer);
                    return null;
                });
            }
        } catch (IOException closed) {
            // The test has closed the listener.
        }
    }

    static String address(ServerSocket listener) {
        return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    }

    String address() {
        return address(listener);
    }

    /** Returns the number of connections accepted so far. */
    int connections() {
        return accepted.size();
    }

    void stopListening() throws IOException, InterruptedException {
        listener.close();
        acceptor.join();
    }

    void closeConnections() throws IOException {
        for (Peer peer : accepted) {
            peer.close();
        }
    }

    void stop() throws IOException, InterruptedException {
        stopListening();
        closeConnections();
        executor.shutdownNow();
    }

    static byte[] frame(String header, byte[] body) {
        byte[] head = header.getBytes(UTF_8);
        ByteBuffer frame = ByteBuffer.allocate(8 + head.length + body.length);
        return frame.putInt(4 + head.length + body.length)
                .putInt(head.length)
                .put(head)
                .put(body)
                .array();
    }

    /** An accepted connection. The TLS handshake starts with the first read. */
    static final class Peer {
        /** The header of the last request. */
        Json header;

        /** The body of the last request. */
        byte[] body;

        private final Socket tcp;
        private final Socket socket;

        private Peer(Socket tcp, SSLContext tls) throws IOException {
            this.tcp = tcp;
            socket =
                    tls == null
                            ? tcp
                            : tls.getSocketFactory().createSocket(tcp, null, tcp.getPort(), true);
            if (tls != null) {
                ((SSLSocket) socket).setUseClientMode(false);
            }
        }

        void readRequest() throws IOException {
            DataInputStream input = new DataInputStream(socket.getInputStream());
            int length = input.readInt();
            byte[] head = new byte[input.readInt()];
            input.readFully(head);
            header = Json.parse(head);
            body = new byte[length - 4 - head.length];
            input.readFully(body);
        }

        /**
         * Returns a frame that responds to the last request. {@code members} go into its header.
         */
        byte[] response(String members, byte[] responseBody) {
            return frame(
                    "{" + members + ",\"flag\":1,\"opaque\":" + header.get("opaque") + "}",
                    responseBody);
        }

        void write(byte[] bytes) throws IOException {
            socket.getOutputStream().write(bytes);
        }

        /** Responds to one request with its own fields and body. */
        void echoOnce() throws IOException {
            readRequest();
            write(response("\"code\":0,\"extFields\":" + header.get("extFields"), body));
        }

        void echo() throws IOException {
            while (true) {
                echoOnce();
            }
        }

        void close() throws IOException {
            tcp.close();
        }
    }
}
