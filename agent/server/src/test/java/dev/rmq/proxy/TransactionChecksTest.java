package dev.rmq.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;

public class TransactionChecksTest {
    private static final List<String> ADVERTISED =
            Arrays.asList("127.0.0.2:10911", "localhost:30011", "localhost:10911");

    @Test
    public void anAddressIsMatchedByItsIpAndPort() {
        assertEquals(
                "localhost:10911", TransactionChecks.advertisedAs("127.0.0.1:10911", ADVERTISED));
        assertEquals(
                "127.0.0.2:10911", TransactionChecks.advertisedAs("127.0.0.2:10911", ADVERTISED));
        assertEquals("127.0.0.1:1", TransactionChecks.advertisedAs("127.0.0.1:1", ADVERTISED));
    }
}
