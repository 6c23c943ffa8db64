package dev.rmq.agent.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Identifies a list of declarations on the brokers.
 *
 * <p>The topic sync records the negated ID when it starts, and the ID when it has finished. The
 * record is a field of a disabled consumer group, so it is replicated and backed up with the
 * topics.
 */
final class Revision {
    static final String GROUP = "CID_RMQ_SYS_TOPIC_SYNC";
    private static final String FIELD = "whichBrokerWhenConsumeSlowly";

    final long id;

    /** The revision that each broker group had in the previous pass. */
    private final Map<String, Long> seen = new HashMap<>();

    private boolean isSuperseded;

    Revision(List<String> lines) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            lines.forEach(line -> digest.update((line + "\n").getBytes(UTF_8)));
            id = ByteBuffer.wrap(digest.digest()).getLong() >>> 12 | 1;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the record in the config of {@link #GROUP}, or 0. */
    static long read(Json config) {
        return config.get(FIELD).number(0);
    }

    static Request write(long record) {
        JsonObject body =
                JsonObject.of("groupName", GROUP).with("consumeEnable", false).with(FIELD, record);
        return new Request(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, Json.write(body));
    }

    /** Notes a master's record, and returns {@link #isSuperseded}. */
    boolean observe(String brokerGroup, long record) {
        long current = Math.abs(record);
        Long previous = seen.put(brokerGroup, current);
        isSuperseded |= previous != null && current != previous && current != id && current != 0;
        return isSuperseded;
    }

    /** Returns true if a sync has begun other declarations while this process was running. */
    boolean isSuperseded() {
        return isSuperseded;
    }
}
