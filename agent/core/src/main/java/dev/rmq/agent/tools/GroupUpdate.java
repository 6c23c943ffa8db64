package dev.rmq.agent.tools;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The update that gives a consumer group its declared settings, and keeps all others.
 *
 * <p>A bit in {@code groupSysFlag}, which RocketMQ does not use, marks each declared setting. When
 * the declaration is removed, the setting returns to its default. One that was set by hand stays.
 */
final class GroupUpdate {
    private static final String FLAGS = "groupSysFlag";
    private static final long ORDERED_FLAG = 1 << 16;
    private static final long RETRIES_FLAG = 1 << 17;

    private final Json config;
    private final Map<String, Object> body;
    private final StringBuilder details = new StringBuilder();
    private long flags;

    /** {@code line} is {@code group NAME [ordered] [retries=N]}. */
    GroupUpdate(String line, Json config) {
        this.config = config;
        String[] words = line.split(" ");
        body = new LinkedHashMap<>(config.members());
        body.put("groupName", words[1]);
        // In a request, attributes are a list of changes. An empty list keeps the current ones.
        body.replace("attributes", Json.parse("{}"));
        flags = config.get(FLAGS).number(0);

        String ordered = words.length > 2 && words[2].equals("ordered") ? "true" : null;
        String retries = line.contains("=") ? line.substring(line.indexOf('=') + 1) : null;
        set("consumeMessageOrderly", "ordered", ORDERED_FLAG, ordered, "false");
        set("retryMaxTimes", "retryMaxTimes", RETRIES_FLAG, retries, "16");
    }

    private void set(String key, String label, long flag, String declared, String fallback) {
        boolean wasDeclared = (flags & flag) != 0;
        // RocketMQ 4 has no flags, and neither setting has an effect there.
        if (declared == null && !wasDeclared
                || config.isPresent() && !config.get(FLAGS).isPresent()) {
            return;
        }
        String value = declared == null ? fallback : declared;
        if (wasDeclared != (declared != null) || !value.equals(config.get(key).text(""))) {
            flags = declared == null ? flags & ~flag : flags | flag;
            body.put(key, Json.parse(value));
            body.put(FLAGS, flags);
            details.append(", ").append(label).append(": ").append(value);
        }
    }

    boolean isNeeded() {
        return !config.isPresent() || details.length() > 0;
    }

    String details() {
        return details.toString();
    }

    Request request() {
        return new Request(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, Json.write(body));
    }
}
