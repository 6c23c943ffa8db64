package dev.rmq.agent.status;

import dev.rmq.agent.json.Json;

import java.util.LinkedHashMap;
import java.util.Map;

/** A JSON object of the snapshot. A fact that is unknown is left out. */
final class Fields {
    final Map<String, Object> members = new LinkedHashMap<>();

    /** Sets a member, unless the value is null or absent. */
    Fields with(String key, Object value) {
        if (value != null && !(value instanceof Json && !((Json) value).isPresent())) {
            members.put(key, value);
        }
        return this;
    }

    /** Returns a value that a response must contain, or throws IllegalArgumentException. */
    static Json required(Json value) {
        if (!value.isPresent()) {
            throw new IllegalArgumentException("a required member is missing");
        }
        return value;
    }

    /** Returns an integer that a response must contain, or throws IllegalArgumentException. */
    static long integer(Json value) {
        return Long.parseLong(value.text(""));
    }
}
