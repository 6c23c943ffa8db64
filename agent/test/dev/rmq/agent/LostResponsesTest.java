package dev.rmq.agent;

import static dev.rmq.agent.LostResponses.PROOF_MS;
import static dev.rmq.agent.LostResponses.SILENCE_MS;

import static org.junit.Assert.assertEquals;

import org.junit.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

public class LostResponsesTest {
    private final LostResponses responses = new LostResponses();

    private List<Object> released(long now) {
        List<Object> messages = new ArrayList<>();
        responses.sweep(now, arguments -> messages.add(arguments[0]));
        return messages;
    }

    @Test
    public void onlyTheLastMessagesOfASilentConnectionAreReleased() {
        responses.onWritten("broken", new Object[] {"arrived"}, 0);
        responses.onWritten("broken", new Object[] {"in flight"}, 1);
        responses.onRequest("broken", PROOF_MS);
        responses.onWritten("broken", new Object[] {"lost"}, 20_000);
        responses.onWritten("slow consumer", new Object[] {"being consumed"}, 20_000);
        responses.onRequest("slow consumer", 20_001);

        assertEquals(Collections.emptyList(), released(PROOF_MS + SILENCE_MS - 1));
        assertEquals(Arrays.asList("in flight", "lost"), released(PROOF_MS + SILENCE_MS));

        responses.onRequest("slow consumer", 50_000);
        assertEquals(Collections.emptyList(), released(10 * SILENCE_MS));
    }
}
