package dev.rmq.agent.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.BiConsumer;

/** A JSON value. Looking up a missing member returns an absent value, so lookups can be chained. */
public final class Json {
    private final Object value;

    Json(Object value) {
        this.value = value;
    }

    /**
     * Parses UTF-8 JSON as RocketMQ writes it: a key can also be a number or an object.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Json parse(byte[] text) {
        return new Json(new Parser(text).document());
    }

    /** Like {@link #parse(byte[])}, for a string. */
    public static Json parse(String text) {
        return parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Visits each member of the top-level object's {@code table}, without building the whole tree.
     *
     * @throws IllegalArgumentException if the text is malformed or has no such table
     */
    public static void forEachMember(byte[] text, String table, BiConsumer<String, Json> visitor) {
        new Parser(text).visitTable(table, visitor);
    }

    /** Serializes maps, collections, strings, numbers, booleans, null and parsed values. */
    public static String write(Object value) {
        if (value instanceof Json) {
            return write(((Json) value).value);
        }
        if (value instanceof Map) {
            StringJoiner members = new StringJoiner(",", "{", "}");
            for (Map.Entry<?, ?> member : ((Map<?, ?>) value).entrySet()) {
                members.add(quote(member.getKey().toString()) + ":" + write(member.getValue()));
            }
            return members.toString();
        }
        if (value instanceof Iterable) {
            StringJoiner items = new StringJoiner(",", "[", "]");
            for (Object item : (Iterable<?>) value) {
                items.add(write(item));
            }
            return items.toString();
        }
        return value instanceof String ? quote((String) value) : String.valueOf(value);
    }

    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (char c : text.toCharArray()) {
            if (c == '"' || c == '\\') {
                quoted.append('\\').append(c);
            } else if (c < ' ') {
                quoted.append(String.format("\\u%04x", (int) c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }

    /** Returns false for null and for a missing member. */
    public boolean isPresent() {
        return value != null;
    }

    /** Returns this value, or throws IllegalArgumentException if it is absent. */
    public Json required() {
        if (value == null) {
            throw new IllegalArgumentException("a required member is missing");
        }
        return this;
    }

    /** Returns an integer, which may be quoted, or throws IllegalArgumentException. */
    public long integer() {
        return Long.parseLong(text(""));
    }

    /** Returns a member of this object. */
    public Json get(String key) {
        Json member = members().get(key);
        return member == null ? new Json(null) : member;
    }

    /** Returns the members of an object in document order, or none for any other value. */
    @SuppressWarnings("unchecked")
    public Map<String, Json> members() {
        return value instanceof Map ? (Map<String, Json>) value : Collections.emptyMap();
    }

    /** Returns the items of an array, or none for any other value. */
    @SuppressWarnings("unchecked")
    public List<Json> items() {
        return value instanceof List ? (List<Json>) value : new ArrayList<>();
    }

    /** Returns a scalar as text, or the fallback if it is absent. */
    public String text(String fallback) {
        return value == null ? fallback : value.toString();
    }

    /** Returns an integer, or the fallback for any other value. */
    public long number(long fallback) {
        return value instanceof Long ? (Long) value : fallback;
    }

    /** Returns true only for the literal {@code true}. */
    public boolean isTrue() {
        return Boolean.TRUE.equals(value);
    }

    @Override
    public String toString() {
        return write(value);
    }
}
