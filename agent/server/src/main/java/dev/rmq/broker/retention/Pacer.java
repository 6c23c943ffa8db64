package dev.rmq.broker.retention;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The retry budgets of the consumer groups, while unread messages hold half of the room.
 *
 * <p>Retries get a fixed share of the log's progress, so a group that fails every message fills the
 * disk no faster than a stopped one. A probe now and then finds out whether it works again.
 */
final class Pacer {
    static final long PROBE_MS = 10_000;

    /** A group counts as slowed for this long after a refusal. */
    private static final long SLOWED_MS = 30_000;

    /** The groups together earn this fraction of the bytes that are written, or passed by holds. */
    private static final int SHARE = 16;

    /** A POP failure counts twice, when it is reported and when it is revived. */
    private static final int FAILURE_COST = 2;

    private static final int TOLERATED_COST = 64;
    private static final int MAX_COST = 128;

    private final LongSupplier clock;

    /** By group for remoting consumers, and by {@code topic@group} for POP consumers. */
    private final Map<String, Budget> budgets = new HashMap<>();

    private static final class Budget {
        /** The bytes of remoting retries that are not yet earned again. */
        long spent;

        /** What POP failures have added, less one for each acknowledgement. */
        int cost;

        /** The POP requests that acknowledgements have earned. */
        int permits;

        long probeAt = Long.MIN_VALUE;
        long slowedUntil = Long.MIN_VALUE;
    }

    Pacer(LongSupplier clock) {
        this.clock = clock;
    }

    private Budget budget(String name) {
        return budgets.computeIfAbsent(name, absent -> new Budget());
    }

    synchronized void reset() {
        budgets.clear();
    }

    synchronized void earn(long bytes) {
        long spenders = budgets.values().stream().filter(budget -> budget.spent > 0).count();
        long share = bytes / SHARE / Math.max(1, spenders);
        budgets.values().forEach(budget -> budget.spent = Math.max(0, budget.spent - share));
    }

    /** Returns true if a group may write a retry. It can spend {@code burst} in advance. */
    synchronized boolean spend(String group, long bytes, long burst) {
        Budget budget = budget(group);
        boolean canSpend = budget.spent < burst;
        budget.spent += canSpend ? bytes : 0;
        return canSpend;
    }

    /** Returns true for one call in {@link #PROBE_MS}. */
    synchronized boolean probes(String name) {
        Budget budget = budget(name);
        long now = clock.getAsLong();
        if (now < budget.probeAt) {
            return false;
        }
        budget.probeAt = now + PROBE_MS;
        return true;
    }

    synchronized void onRefused(String name) {
        budget(name).slowedUntil = clock.getAsLong() + SLOWED_MS;
    }

    synchronized boolean isSlowed(String name) {
        Budget budget = budgets.get(name);
        return budget != null && clock.getAsLong() < budget.slowedUntil;
    }

    synchronized Set<String> slowedGroups() {
        Set<String> groups = new TreeSet<>();
        for (String name : budgets.keySet()) {
            if (isSlowed(name)) {
                groups.add(Readers.group(name));
            }
        }
        return groups;
    }

    synchronized void onFailure(String key) {
        Budget budget = budget(key);
        budget.cost = Math.min(MAX_COST, budget.cost + FAILURE_COST);
    }

    /** Each success allows two more deliveries, so a repaired consumer speeds up quickly. */
    synchronized void onAcknowledged(String key) {
        Budget budget = budgets.get(key);
        if (budget != null && budget.cost > 0) {
            budget.cost--;
            budget.permits = budget.cost > TOLERATED_COST ? budget.permits + 2 : 0;
        }
    }

    /** Returns how many messages a POP request may receive. */
    synchronized int allowance(String key) {
        Budget budget = budgets.get(key);
        if (budget == null || budget.cost <= TOLERATED_COST) {
            return Integer.MAX_VALUE;
        }
        onRefused(key);
        if (budget.permits > 0) {
            budget.permits--;
            return 1;
        }
        return probes(key) ? 1 : 0;
    }
}
