package dev.rmq.agent.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** A recursive descent parser for JSON with fastjson's unquoted keys. */
final class Parser {
    private static final int MAX_DEPTH = 64;

    private final byte[] text;
    private int position;

    Parser(byte[] text) {
        this.text = text;
    }

    Object document() {
        Object value = value(0);
        if (peek() >= 0) {
            throw malformed();
        }
        return value;
    }

    void visitTable(String table, BiConsumer<String, Json> visitor) {
        for (boolean more = open('{', '}'); more; more = next('}')) {
            boolean isWanted = key(0).equals(table);
            if (peek() != '{') {
                value(1);
                continue;
            }
            for (boolean inner = open('{', '}'); inner; inner = next('}')) {
                String key = key(1);
                Json member = new Json(value(2));
                if (isWanted) {
                    visitor.accept(key, member);
                }
            }
            if (isWanted) {
                return;
            }
        }
        throw new IllegalArgumentException("the JSON has no " + table);
    }

    private Object value(int depth) {
        if (depth > MAX_DEPTH) {
            throw malformed();
        }
        switch (peek()) {
            case '{':
                Map<String, Json> members = new LinkedHashMap<>();
                for (boolean more = open('{', '}'); more; more = next('}')) {
                    members.put(key(depth), new Json(value(depth + 1)));
                }
                return members;
            case '[':
                List<Json> items = new ArrayList<>();
                for (boolean more = open('[', ']'); more; more = next(']')) {
                    items.add(new Json(value(depth + 1)));
                }
                return items;
            case '"':
                return string();
            default:
                return literal();
        }
    }

    /** A key that is not a string is returned as its JSON text. */
    private String key(int depth) {
        Object key = value(depth + 1);
        expect(':');
        return key instanceof String ? (String) key : Json.write(key);
    }

    private String string() {
        StringBuilder string = new StringBuilder();
        int start = ++position;
        while (true) {
            int c = read();
            if (c != '"' && c != '\\') {
                continue;
            }
            string.append(slice(start, position - 1));
            if (c == '"') {
                return string.toString();
            }
            string.append(escape());
            start = position;
        }
    }

    private char escape() {
        int c = read();
        if (c == 'u' && position + 4 <= text.length) {
            position += 4;
            // The leading zero makes parseInt reject a sign.
            return (char) Integer.parseInt("0" + slice(position - 4, position), 16);
        }
        int index = "\"\\/bfnrt".indexOf(c);
        if (index < 0) {
            throw malformed();
        }
        return "\"\\/\b\f\n\r\t".charAt(index);
    }

    private Object literal() {
        int start = position;
        while (position < text.length && ",:]} \t\r\n".indexOf(text[position]) < 0) {
            position++;
        }
        String word = slice(start, position);
        if (word.equals("null")) {
            return null;
        }
        if (word.equals("true") || word.equals("false")) {
            return Boolean.valueOf(word);
        }
        try {
            return Long.valueOf(word);
        } catch (NumberFormatException notAnInteger) {
            return decimal(word);
        }
    }

    private BigDecimal decimal(String word) {
        try {
            return new BigDecimal(word);
        } catch (NumberFormatException e) {
            throw malformed();
        }
    }

    /** Consumes an opening bracket. Returns false if the container is empty. */
    private boolean open(char opening, char closing) {
        expect(opening);
        if (peek() != closing) {
            return true;
        }
        position++;
        return false;
    }

    /** Consumes a comma or the closing bracket. Returns true after a comma. */
    private boolean next(char closing) {
        boolean more = peek() == ',';
        expect(more ? ',' : closing);
        return more;
    }

    private void expect(char c) {
        if (peek() != c) {
            throw malformed();
        }
        position++;
    }

    /** Skips whitespace and returns the next byte, or -1 at the end. */
    private int peek() {
        while (position < text.length && " \t\r\n".indexOf(text[position]) >= 0) {
            position++;
        }
        return position < text.length ? text[position] & 0xff : -1;
    }

    private int read() {
        if (position >= text.length) {
            throw malformed();
        }
        return text[position++];
    }

    private String slice(int start, int end) {
        return new String(text, start, end - start, StandardCharsets.UTF_8);
    }

    private IllegalArgumentException malformed() {
        return new IllegalArgumentException("malformed JSON at byte " + position);
    }
}
