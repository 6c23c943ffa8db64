package dev.rmq.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.TreeSet;

public class SidecarTest {
    private static String disabled(String... arguments) {
        return String.join(" ", new TreeSet<>(Sidecar.disabledTasks(Arrays.asList(arguments))));
    }

    @Test
    public void tasksListsTheEnabledTasks() {
        assertEquals("", disabled("--tasks=election,copying,masters,epochs", "--copy-offsets"));
        assertEquals("election epochs", disabled("--tasks=copying,masters"));
        assertEquals("copying election epochs masters", disabled("--tasks="));
    }

    @Test
    public void aPositionalArgumentListsTheDisabledTasks() {
        assertEquals("", disabled("", "--copy-offsets"));
        assertEquals("election epochs", disabled("election epochs"));
    }
}
