package dev.rmq.proxy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;

public class StaleConnectionsTest {
    @Test
    public void aServerHasMovedIfItsNameResolvesElsewhere() throws Exception {
        InetAddress former = InetAddress.getByName("127.0.0.2");
        assertTrue(StaleConnections.hasMoved("localhost:10911", former));
        assertFalse(StaleConnections.hasMoved("127.0.0.2:10911", former));
        assertFalse(
                StaleConnections.hasMoved("localhost:10911", InetAddress.getByName("127.0.0.1")));
    }

    @Test
    public void aNameThatDoesNotResolveProvesNothing() throws Exception {
        // A malformed IPv6 literal fails without a DNS query.
        assertFalse(StaleConnections.hasMoved("[x]:10911", InetAddress.getByName("127.0.0.2")));
    }
}
