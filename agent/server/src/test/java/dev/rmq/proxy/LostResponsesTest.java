package dev.rmq.proxy;

import static dev.rmq.proxy.LostResponses.PROOF_MS;
import static dev.rmq.proxy.LostResponses.SILENCE_MS;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

public class LostResponsesTest {
    private final LostResponses responses = new LostResponses();
    private final List<Object> messages = new ArrayList<>();

    private List<Object> released(long now) {
        messages.clear();
        responses.sweep(now);
        return messages;
    }

    @Test
    public void onlyTheLastMessagesOfASilentConnectionAreReleased() {
        responses.onWritten("broken", () -> messages.add("arrived"), 0);
        responses.onWritten("broken", () -> messages.add("in flight"), 1);
        responses.onRequest("broken", PROOF_MS);
        responses.onWritten("broken", () -> messages.add("lost"), 20_000);
        responses.onWritten("slow consumer", () -> messages.add("being consumed"), 20_000);
        responses.onRequest("slow consumer", 20_001);

        assertEquals(Collections.emptyList(), released(PROOF_MS + SILENCE_MS - 1));
        assertEquals(Arrays.asList("in flight", "lost"), released(PROOF_MS + SILENCE_MS));

        responses.onRequest("slow consumer", 50_000);
        assertEquals(Collections.emptyList(), released(10 * SILENCE_MS));
    }
}
