package dev.rmq.agent.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

public class JsonTest {
    @Test
    public void readsNestedValues() {
        Json json = Json.parse(" {\"a\": [1, {\"b\": true}, null],\r\n\t\"c\": \"d\"} ");

        List<Json> items = json.get("a").items();
        assertEquals(3, items.size());
        assertEquals(1, items.get(0).number(0));
        assertTrue(items.get(1).get("b").isTrue());
        assertFalse(items.get(2).isPresent());
        assertEquals("d", json.get("c").text(""));
    }

    @Test
    public void missingMembersAndOtherTypesReturnTheFallback() {
        Json json = Json.parse("{\"text\":\"7\",\"flag\":\"true\"}");

        assertFalse(json.get("x").get("y").isPresent());
        assertEquals("fallback", json.get("x").text("fallback"));
        assertEquals(-1, json.get("text").number(-1));
        assertFalse(json.get("flag").isTrue());
        assertTrue(json.items().isEmpty());
        assertTrue(json.get("text").members().isEmpty());
    }

    @Test
    public void offsetsKeepAll64Bits() {
        assertEquals(Long.MAX_VALUE, Json.parse("9223372036854775807").number(0));
        assertEquals(Long.MIN_VALUE, Json.parse("-9223372036854775808").number(0));
        assertEquals(-1, Json.parse("9223372036854775808").number(-1));
        assertEquals("0.10", Json.parse("0.10").text(""));
    }

    @Test
    public void decodesEscapesAndUtf8() {
        assertEquals("\"\\/\b\f\n\r\t", Json.parse("\"\\\"\\\\\\/\\b\\f\\n\\r\\t\"").text(""));
        assertEquals("é订单😀", Json.parse("\"\\u00E9订单\\ud83d\\ude00\"").text(""));
    }

    @Test
    public void acceptsNumbersAndObjectsAsKeys() {
        Json brokers = Json.parse("{0:\"a:10911\",-1:\"b:10911\"}");
        assertEquals("a:10911", brokers.get("0").text(""));
        assertEquals("b:10911", brokers.get("-1").text(""));

        Json offsets = Json.parse("{{\"queueId\":3,\"topic\":\"t\"}:{\"brokerOffset\":9}}");
        String key = offsets.members().keySet().iterator().next();
        assertEquals(3, Json.parse(key).get("queueId").number(-1));
        assertEquals(9, offsets.get(key).get("brokerOffset").number(-1));
    }

    @Test
    public void rejectsMalformedText() {
        String[] texts = {
            "",
            "{,}",
            "[1,]",
            "[1 2]",
            "[1}",
            "{\"a\"}",
            "{\"a\":}",
            "{\"a\":1,}",
            "{} x",
            "tru",
            "\"\\x\"",
            "\"\\u12\"",
            "\"\\u12zz\"",
            "\"\\u-001\"",
            "\"\\u+041\""
        };
        for (String text : texts) {
            assertThrows(IllegalArgumentException.class, () -> Json.parse(text), text);
        }
    }

    @Test
    public void rejectsEveryTruncation() {
        byte[] whole = "{\"a\":[12,true,\"\\u0041é\\n\"],\"t\":{\"k\":{0:1}}}".getBytes(UTF_8);
        assertEquals(2, Json.parse(whole).members().size());

        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThrows(IllegalArgumentException.class, () -> Json.parse(part));
            // The visitor stops at the end of its table, one byte before the end.
            if (length < whole.length - 1) {
                assertThrows(IllegalArgumentException.class, () -> visit(part, "t"));
            }
        }
    }

    @Test
    public void rejectsDeepNestingWithoutOverflowingTheStack() {
        for (String opening : new String[] {"[", "{", "{\"a\":"}) {
            String text = String.join("", Collections.nCopies(100_000, opening));
            assertThrows(IllegalArgumentException.class, () -> Json.parse(text));
        }
    }

    @Test
    public void writesValuesInOrderWithEscapes() {
        Map<Object, Object> value = new LinkedHashMap<>();
        value.put("z\"", Arrays.asList(1L, true, null, "\\\n订单"));
        value.put(7, Json.parse("{0: 1.5}"));

        assertEquals(
                "{\"z\\\"\":[1,true,null,\"\\\\\\u000a订单\"],\"7\":{\"0\":1.5}}", Json.write(value));
    }

    @Test
    public void visitsOnlyTheMembersOfTheNamedTable() {
        String text =
                "{\"n\":[1],\"other\":{\"t\":{0:5}},\"t\":{\"a@g\":{0:1},\"b@g\":{}},\"z\":2}";

        assertEquals(Arrays.asList("a@g={\"0\":1}", "b@g={}"), visit(text.getBytes(UTF_8), "t"));
    }

    @Test
    public void anEmptyTableDiffersFromAMissingOne() {
        assertTrue(visit("{\"t\":{}}".getBytes(UTF_8), "t").isEmpty());
        for (String text : new String[] {"{}", "{\"other\":{}}", "{\"t\":null}", "[]"}) {
            assertThrows(
                    IllegalArgumentException.class, () -> visit(text.getBytes(UTF_8), "t"), text);
        }
    }

    private static List<String> visit(byte[] text, String table) {
        List<String> members = new ArrayList<>();
        Json.forEachMember(text, table, (key, value) -> members.add(key + "=" + value));
        return members;
    }
}
