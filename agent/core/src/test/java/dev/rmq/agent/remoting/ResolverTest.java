package dev.rmq.agent.remoting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

@Timeout(30)
public class ResolverTest {
    /** Longer than the test's timeout: a test fails if the resolver waits for this long. */
    private static final int LONG_MS = 600_000;

    private final Map<String, InetAddress> records = new HashMap<>();
    private final Queue<Runnable> hangingLookups = new ArrayDeque<>();
    private final Resolver resolver = new Resolver(this::find, this::execute, () -> this.now);
    private boolean isHanging;
    private long now;

    @Test
    public void dropsAnAddressOnlyWhileOtherNamesResolveInDns() throws Exception {
        InetAddress other = InetAddress.getByName("192.0.2.2");
        records.put("a.svc.x", address(1));
        resolver.resolve("a.svc.x", LONG_MS);
        records.clear();
        records.put("alias", other);
        records.put("own.svc.x", address(3));
        for (int i = 0; i < 5; i++, now += Resolver.EXPIRY_MS) {
            resolver.resolve("alias", LONG_MS);
            resolver.resolve("own.svc.x", LONG_MS);
            assertEquals(address(1), resolver.resolve("a.svc.x", LONG_MS));
        }
        records.put("b.svc.x", other);
        resolver.resolve("b.svc.x", LONG_MS);
        assertNull(resolver.resolve("a.svc.x", LONG_MS));
    }

    @Test
    public void withoutAFallbackOnlyANewAnswerCounts() throws Exception {
        resolver.fallsBack = false;
        records.put("broker", address(1));
        assertEquals(address(1), resolver.resolve("broker", LONG_MS));
        isHanging = true;
        assertNull(resolver.resolve("broker", 10));
        hangingLookups.remove().run();
        isHanging = false;
        records.clear();
        assertNull(resolver.resolve("broker", LONG_MS));
    }

    @Test
    public void followsAChangedAddress() throws Exception {
        records.put("broker", address(1));
        assertEquals(address(1), resolver.resolve("broker", LONG_MS));

        records.put("broker", address(2));
        assertEquals(address(2), resolver.resolve("broker", LONG_MS));
    }

    @Test
    public void anUnknownHostIsLookedUpAgain() throws Exception {
        assertNull(resolver.resolve("broker", LONG_MS));

        records.put("broker", address(1));
        assertEquals(address(1), resolver.resolve("broker", LONG_MS));
    }

    @Test
    public void aFailedLookupFallsBackToTheLastAddressOfThatHost() throws Exception {
        records.put("broker", address(1));
        resolver.resolve("broker", LONG_MS);
        records.clear();

        assertEquals(address(1), resolver.resolve("broker", LONG_MS));
        assertNull(resolver.resolve("controller", LONG_MS));
    }

    @Test
    public void aHangingLookupFallsBackWithoutWaitingForTheDeadline() throws Exception {
        records.put("broker", address(1));
        resolver.resolve("broker", LONG_MS);
        records.put("broker", address(2));
        isHanging = true;

        assertEquals(address(1), resolver.resolve("broker", LONG_MS));
    }

    @Test
    public void aHangingLookupTimesOutAndItsLateResultIsUsed() throws Exception {
        records.put("broker", address(1));
        isHanging = true;
        assertNull(resolver.resolve("broker", 10));

        hangingLookups.remove().run();
        assertEquals(address(1), resolver.resolve("broker", 10));
    }

    @Test
    public void runsOneLookupPerHostAtATime() throws Exception {
        isHanging = true;
        for (int i = 0; i < 3; i++) {
            resolver.resolve("broker", 1);
            resolver.resolve("controller", 1);
        }

        assertEquals(2, hangingLookups.size());
    }

    private void execute(Runnable lookup) {
        if (isHanging) {
            hangingLookups.add(lookup);
        } else {
            lookup.run();
        }
    }

    private InetAddress find(String host) throws UnknownHostException {
        if (!records.containsKey(host)) {
            throw new UnknownHostException(host);
        }
        return records.get(host);
    }

    private static InetAddress address(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }
}
