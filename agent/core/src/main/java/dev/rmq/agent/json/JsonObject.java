package dev.rmq.agent.json;

import java.util.LinkedHashMap;

/** An object for {@link Json#write}. A member that is unknown is left out. */
public final class JsonObject extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1;

    public static JsonObject of(String key, Object value) {
        return new JsonObject().with(key, value);
    }

    /** Sets a member, unless the value is null or absent. */
    public JsonObject with(String key, Object value) {
        if (value != null && !(value instanceof Json && !((Json) value).isPresent())) {
            put(key, value);
        }
        return this;
    }
}
