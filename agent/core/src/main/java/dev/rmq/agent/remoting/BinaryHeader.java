package dev.rmq.agent.remoting;

import dev.rmq.agent.json.Json;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** The header format of a server or consumer that sets {@code rocketmq.serialize.type=ROCKETMQ}. */
final class BinaryHeader {
    private BinaryHeader() {}

    /** Returns the equivalent JSON header. */
    static Json decode(byte[] bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        Map<String, Object> header = new LinkedHashMap<>();
        Map<String, String> fields = new LinkedHashMap<>();
        try {
            header.put("code", (int) buffer.getShort());
            header.put("language", (int) buffer.get());
            header.put("version", (int) buffer.getShort());
            header.put("opaque", buffer.getInt());
            header.put("flag", buffer.getInt());
            header.put("remark", text(buffer, buffer.getInt()));
            ByteBuffer entries = ByteBuffer.wrap(take(buffer, buffer.getInt()));
            while (entries.hasRemaining()) {
                String key = text(entries, entries.getShort());
                fields.put(key, text(entries, entries.getInt()));
            }
        } catch (BufferUnderflowException e) {
            throw new IOException("truncated header", e);
        }
        header.put("extFields", fields);
        return Json.parse(Json.write(header));
    }

    private static String text(ByteBuffer buffer, int length) {
        return new String(take(buffer, length), StandardCharsets.UTF_8);
    }

    private static byte[] take(ByteBuffer buffer, int length) {
        if (length < 0 || length > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }
}
