import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/** A message whose body follows from its id, so that a damaged one can be told. */
final class Payload {
    private static final int BYTES = 200;

    private Payload() {
    }

    static Message message(String topic, String id) {
        return new Message(topic, "", id, body(id));
    }

    /** Returns a message that keeps its size on disk, although the client compresses bodies from 4 KiB. */
    static Message incompressibleMessage(String topic, String id, int bytes) {
        return new Message(topic, "", id, randomBody(id, bytes));
    }

    static String id(MessageExt message) {
        String id = message.getKeys();
        return id == null ? "" : id;
    }

    static boolean isSound(MessageExt message) {
        byte[] body = message.getBody();
        return Arrays.equals(body, body.length > BYTES ? randomBody(id(message), body.length) : body(id(message)));
    }

    private static byte[] randomBody(String id, int bytes) {
        byte[] body = new byte[bytes];
        new SplittableRandom(id.hashCode()).nextBytes(body);
        return body;
    }

    private static byte[] body(String id) {
        byte[] part = (id + " ").getBytes(StandardCharsets.UTF_8);
        byte[] body = new byte[BYTES];
        for (int i = 0; i < BYTES; i++) {
            body[i] = part[i % part.length];
        }
        return body;
    }
}
