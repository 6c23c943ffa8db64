package dev.rmq.broker.retention;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Decides which writes and deliveries a master admits, so that a full broker can empty itself.
 *
 * <p>From half of the room, retries are paced. Above the gate, the {@link Room}'s reserve is kept
 * for the writes that advance the oldest hold.
 */
final class Admission {
    /** A consumer counts as a sender for this long after its last send into the reserve. */
    private static final long SENDER_MS = 60_000;

    final Pacer pacer;

    volatile Room room;

    /** Null until a master's first scan. */
    private volatile Front front;

    private final Broker broker;
    private final Activity activity;
    private final Releases releases;
    private final LongSupplier clock;
    private final Map<String, Long> senderUntil = new ConcurrentHashMap<>();
    private volatile boolean isPaced;
    private long previousEnd;

    Admission(Broker broker, Activity activity, Releases releases, LongSupplier clock) {
        this.broker = broker;
        this.activity = activity;
        this.releases = releases;
        this.clock = clock;
        pacer = new Pacer(clock);
    }

    void onMeasured(Room measured) {
        room = measured;
        long end = broker.logEnd();
        Front current = front;
        isPaced =
                end >= measured.gate
                        || current != null && end - current.oldest >= measured.disk.room() / 2;
        if (isPaced) {
            pacer.earn(Math.max(0, end - previousEnd));
        } else {
            pacer.reset();
            senderUntil.clear();
        }
        previousEnd = end;
    }

    /** Takes the holds of a scan, or null once the broker is no master. */
    void onScanned(Front scanned) {
        Front previous = front;
        if (previous != null && scanned != null) {
            pacer.earn(Math.max(0, scanned.oldest - previous.oldest));
        }
        front = scanned;
    }

    boolean isPaced() {
        return isPaced;
    }

    /** Returns true if a write for the message at this position advances the oldest hold. */
    boolean isAtFront(Long position) {
        Front current = front;
        return current != null && position != null && position < current.oldest + room.window;
    }

    private Long positionOf(String group) {
        Front current = front;
        return current == null ? null : current.groups.get(group);
    }

    boolean isKindAtFront(String kind) {
        Front current = front;
        return current != null && isAtFront(current.kinds.get(kind));
    }

    boolean admitsNewMessage() {
        return broker.logEnd() < room.gate;
    }

    /**
     * Returns true for a send by a consumer that may need it to commit the oldest message.
     *
     * @param host the peer of the connection
     * @param origin the client that the message names, which counts only behind a proxy
     */
    boolean admitsForward(String topic, String host, String origin, int size) {
        Front current = front;
        if (current == null || broker.logEnd() + size > room.forwards(current)) {
            return false;
        }
        for (Map.Entry<String, Long> holder : current.groups.entrySet()) {
            if (!isAtFront(holder.getValue())) {
                break;
            }
            String group = holder.getKey();
            // Another part of the same program may be the producer of the backlog.
            if (!current.keys.containsKey(topic + "@" + group)
                    && activity.runsOn(group, host, origin)) {
                senderUntil.put(group, clock.getAsLong() + SENDER_MS);
                return true;
            }
        }
        return false;
    }

    /** Returns true if a consumer may write the message at a position again, as a retry. */
    boolean admitsRetry(String group, long position, int size) {
        long end = broker.logEnd() + size;
        boolean isBelowGate = end <= room.gate;
        if (isBelowGate && !isPaced) {
            return true;
        }
        boolean advances = isAtFront(position) && isAtFront(positionOf(group));
        // A retry is written again when it is due.
        boolean fits = isBelowGate || advances && end <= room.retries(front);
        if (fits && pacer.spend(group, 2L * size, room.window / 4)
                || (fits || advances && end <= room.probes(front)) && pacer.probes(group)) {
            return true;
        }
        pacer.onRefused(group);
        releases.markSlowed(group);
        return false;
    }

    /**
     * Returns true if a consumer may send a retry like a new message. A Java consumer does that
     * after a refusal, and adds its local attempts to the count that leads to a dead letter. Only
     * an ordered consumer has no other way.
     */
    boolean admitsResend(String group, boolean isOrdered, int size) {
        if (isOrdered) {
            Long position = positionOf(group);
            return admitsRetry(group, position == null ? Hold.NOTHING : position, size);
        }
        if (isPaced || !admitsNewMessage()) {
            releases.markSlowed(group);
        }
        return !releases.wasSlowed(group);
    }

    /**
     * Returns false if a pull would take a consumer too far past its oldest message. The writes for
     * later messages would then use up the room that the oldest ones need.
     */
    boolean admitsPull(String topic, String group, int queue, long offset) {
        Front current = front;
        if (!isPaced || current == null) {
            return true;
        }
        Long base = null;
        if (clock.getAsLong() < senderUntil.getOrDefault(group, Long.MIN_VALUE)) {
            base = current.groups.get(group);
        } else if (pacer.isSlowed(group)) {
            base = current.keys.get(topic + "@" + group);
        }
        long position = base == null ? Hold.NOTHING : broker.firstPosition(topic, queue, offset);
        return position == Hold.NOTHING || position < base + room.window;
    }

    /** Returns how many messages a POP request may receive. */
    int popAllowance(String topic, String group) {
        if (!isPaced) {
            return Integer.MAX_VALUE;
        }
        boolean fits = broker.logEnd() < room.checkpoints || isAtFront(positionOf(group));
        return fits ? pacer.allowance(topic + "@" + group) : 0;
    }

    /** Returns true if a POP consumer may extend a message's invisible time. */
    boolean admitsRenewal() {
        return broker.logEnd() < room.retries(front);
    }

    /** Returns true if the broker may write a message of its own, such as a due one. */
    boolean admitsOwnWrite(boolean advancesOldestHold, int size) {
        return broker.logEnd() + size <= (advancesOldestHold ? room.top : room.background);
    }
}
