package dev.rmq.agent.simulation;

import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

import java.nio.charset.StandardCharsets;
import java.util.Collections;

/** RocketMQ's request codes and response formats, independent of the agent's own constants. */
final class Wire {
    static final int UPDATE_BROKER_CONFIG = 25;
    static final int GET_BROKER_CONFIG = 26;
    static final int PUT_KV_CONFIG = 100;
    static final int GET_KV_CONFIG = 101;
    static final int DELETE_KV_CONFIG = 102;
    static final int UNREGISTER_BROKER = 104;
    static final int GET_KVLIST_BY_NAMESPACE = 219;
    static final int EXCHANGE_BROKER_HA_INFO = 906;
    static final int GET_BROKER_HA_STATUS = 907;
    static final int ELECT_MASTER = 1002;
    static final int GET_SYNC_STATE_DATA = 1006;
    static final int NOTIFY_BROKER_ROLE_CHANGED = 1008;

    static final int SYSTEM_ERROR = 1;
    static final int QUERY_NOT_FOUND = 22;
    static final int NOT_LEADER = 2007;
    static final int MASTER_STILL_EXIST = 2011;
    static final int ELECT_MASTER_FAILED = 2012;

    private static final Json NO_FIELDS = Json.parse("{}");

    private Wire() {}

    static Response success(String body) {
        return new Response(0, "", NO_FIELDS, body.getBytes(StandardCharsets.UTF_8), 0);
    }

    static Response value(String value) {
        Json fields = Json.parse(Json.write(Collections.singletonMap("value", value)));
        return new Response(0, "", fields, new byte[0], 0);
    }

    static Response error(int code) {
        return new Response(code, "error", NO_FIELDS, new byte[0], 0);
    }

    static String field(Request request, String name) {
        String value = request.fields.get(name);
        if (value == null) {
            throw new AssertionError("request " + request.code + " lacks the field " + name);
        }
        return value;
    }

    static int number(Request request, String name) {
        return Integer.parseInt(field(request, name));
    }
}
