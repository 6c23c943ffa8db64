package dev.rmq.agent.remoting;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * One connection, with one request in flight at a time.
 *
 * <p>A frame is its length, the header's format (one byte) and length (three), the header and the
 * body.
 */
final class Connection {
    /** RocketMQ's own limit. */
    private static final int MAX_FRAME_BYTES = 16 << 20;

    private static final int RESPONSE_FLAG = 1;
    private static final int BINARY_FORMAT = 1;

    private final Socket tcp;
    private DataInputStream input;
    private OutputStream output;
    private int opaque;

    Connection(Socket tcp) {
        this.tcp = tcp;
    }

    /** Performs the TLS handshake, unless {@code tls} is null. */
    void start(Tls tls) throws IOException {
        Socket socket = tls == null ? tcp : tls.handshake(tcp);
        input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        output = socket.getOutputStream();
    }

    Response exchange(Request request, Map<String, String> fields) throws IOException {
        JsonObject header =
                JsonObject.of("code", request.code).with("flag", 0).with("language", "OTHER");
        header.with("opaque", ++opaque).with("version", 0).with("extFields", fields);
        byte[] head = Json.write(header).getBytes(StandardCharsets.UTF_8);
        byte[] body = request.body.getBytes(StandardCharsets.UTF_8);
        ByteBuffer frame = ByteBuffer.allocate(8 + head.length + body.length);
        frame.putInt(frame.capacity() - 4).putInt(head.length).put(head).put(body);
        output.write(frame.array());
        return readResponse();
    }

    private Response readResponse() throws IOException {
        while (true) {
            int length = input.readInt();
            int formatAndLength = input.readInt();
            int format = formatAndLength >>> 24;
            int headerLength = formatAndLength & 0xffffff;
            if (length < 4 || format > BINARY_FORMAT || headerLength > length - 4) {

                throw new IOException("invalid frame");
            }
            if (length > MAX_FRAME_BYTES) {
                throw new ProtocolException(
                        "the response has " + length + " bytes; the limit is " + MAX_FRAME_BYTES);
            }
            byte[] head = read(headerLength);
            Json header = format == BINARY_FORMAT ? BinaryHeader.decode(head) : Json.parse(head);
            byte[] body = read(length - 4 - headerLength);
            boolean isResponse = (header.get("flag").number(0) & RESPONSE_FLAG) != 0;
            if (isResponse && header.get("opaque").number(-1) == opaque) {
                return new Response(
                        (int) header.get("code").number(-1),
                        header.get("remark").text(""),
                        header.get("extFields"),
                        body,
                        System.currentTimeMillis());
            }
        }
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        input.readFully(bytes);
        return bytes;
    }

    /** Resets the connection, so that the kernel cannot deliver a request after its deadline. */
    void abort() {
        try {
            tcp.setSoLinger(true, 0);
        } catch (IOException ignored) {
            // It is already closed.
        }
        close();
    }

    /** Closes the TCP socket below TLS, which also interrupts a blocked handshake or write. */
    void close() {
        try {
            tcp.close();
        } catch (IOException ignored) {
            // The socket is unusable either way.
        }
    }
}
