package dev.rmq.broker.retention;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** A master on a small disk, with the real cleaner and admission, and RocketMQ's own services. */
final class ModelBroker extends FakeBroker implements Log, Pending {
    static final long DISK = 200_000;
    static final int MESSAGE = 100;
    static final int MAX_ATTEMPTS = 16;
    static final String TIMERS = "rmq_sys_wheel_timer";

    /** The properties that the first retry adds. */
    private static final int INFLATION = 30;

    private static final long[] DELAYS_MS = {10_000, 30_000, 60_000, 120_000};

    /** A rule of the previous cleaner, which the model must find fault with. */
    enum Defect {
        NONE,
        /** Every write but a new message is admitted up to 96 %, and none from there on. */
        NO_RESERVE,
        /** A broadcast consumer ends the holds of its group. */
        BROADCAST_RELEASES
    }

    static final class Message {
        int id;
        String topic;
        int queue;
        String origin;
        int size = MESSAGE;
        int attempts;
        long dueAt;

        /** The retry topic of a delayed message. */
        String target;

        Message copy(String newTopic, int newQueue) {
            Message copy = new Message();
            copy.id = id;
            copy.topic = newTopic;
            copy.queue = newQueue;
            copy.origin = origin;
            copy.size = size;
            copy.attempts = attempts;
            copy.dueAt = dueAt;
            copy.target = target;
            return copy;
        }
    }

    /** A POP delivery that is not acknowledged. */
    static final class Checkpoint {
        String group;
        String topic;
        int queue;
        long offset;
        long dueAt;
    }

    final TreeMap<Long, Message> messages = new TreeMap<>();
    final List<Checkpoint> checkpoints = new ArrayList<>();
    final Set<Integer> deliveredTimers = new HashSet<>();

    /** The connected broadcast consumers of each group. */
    final Map<String, String> broadcasters = new HashMap<>();

    long now = 1_000_000;
    long otherData;
    long highestUsage;
    Parts parts;
    Cleaner cleaner;

    private final long fileSize;
    private final Path file;
    private final Defect defect;
    private final long[] delivered = new long[DELAYS_MS.length];
    private long[] deliveredAtSnapshot;
    private long timersCopiedBelow;
    private long measuredEnd;
    private long bytesPerRound;
    private int lastId;

    ModelBroker(Path file, long fileSize, Defect defect) throws IOException {
        this.file = file;
        this.fileSize = fileSize;
        this.defect = defect;
        failOver();
    }

    /** The new master has only the log, the offsets and the file of releases. */
    void failOver() throws IOException {
        parts = new Parts(this, new Releases(file, end == 0, () -> now), () -> now);
        parts.groups.rules = new GroupRules("transient anonymous_*");
        cleaner = new Cleaner(parts, this, this);
        measure();
    }

    long usage() {
        return otherData + end - start;
    }

    private Room measure() {
        Disk disk = new Disk(usage(), DISK, start, end, fileSize, 99);
        Room room = new Room("a", Collections.singletonMap("a", disk), bytesPerRound);
        parts.admission.onMeasured(room);
        return room;
    }

    /** Lets one second pass. */
    void step() throws IOException {
        now += 1000;
        bytesPerRound = Math.max(end - measuredEnd, bytesPerRound * 9 / 10);
        measuredEnd = end;
        deliverDelayed();
        deliverTimers();
        revive();
        parts.activity.forgetOld();
        Room room = measure();
        try {
            cleaner.round(oldest(1000, segment -> room.needs(segment, 75, true)), () -> true);
        } catch (NoRoom e) {
            // The next round tries again.
        }
        measure();
    }

    private static final class NoRoom extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private boolean isOld() {
        return defect == Defect.NO_RESERVE;
    }

    private boolean admitsOwn(boolean advances, int size) {
        return isOld() ? usage() < DISK * 96 / 100 : parts.admission.admitsOwnWrite(advances, size);
    }

    long store(Message message) {
        long position = append(message.topic, message.queue, message.size);
        messages.put(position, message);
        highestUsage = Math.max(highestUsage, usage());
        return position;
    }

    /** Returns the stored message, or null after a rejection. */
    Message send(String topic, int queue, String host, String origin) {
        Admission admission = parts.admission;
        if (!admission.admitsNewMessage()
                && (isOld() || !admission.admitsForward(topic, host, origin, MESSAGE))) {
            return null;
        }
        Message message = new Message();
        message.id = ++lastId;
        message.topic = topic;
        message.origin = topic;
        message.queue = queue;
        store(message);
        return message;
    }

    /** A consumer's request for a retry, or for a dead letter. */
    boolean sendBack(String group, long position, boolean isDead) {
        Message original = messages.get(position);
        if (original == null
                || !(isOld()
                        ? admitsOwn(false, 0)
                        : parts.admission.admitsRetry(group, position, original.size))) {
            return false;
        }
        storeRetry(group, original, isDead ? MAX_ATTEMPTS + 1 : original.attempts + 1);
        return true;
    }

    /** What a Java consumer does after a refusal. */
    boolean resend(String group, Message message, int attempts) {
        if (isOld() || !parts.admission.admitsResend(group, false, message.size)) {
            return false;
        }
        storeRetry(group, message, attempts);
        return true;
    }

    private void storeRetry(String group, Message original, int attempts) {
        int level = Math.min(attempts, DELAYS_MS.length) - 1;
        Message retry =
                attempts > MAX_ATTEMPTS
                        ? original.copy(Readers.DEAD_LETTERS + group, 0)
                        : original.copy(PendingMessages.DELAY_TOPIC, level);
        retry.attempts = attempts;
        retry.size = MESSAGE + INFLATION;
        retry.target = Readers.RETRY + group;
        retry.dueAt = now + DELAYS_MS[level];
        store(retry);
    }

    private void deliverDelayed() {
        for (int level = DELAYS_MS.length - 1; level >= 0; level--) {
            for (long position;
                    (position = firstPosition(PendingMessages.DELAY_TOPIC, level, delivered[level]))
                            != Hold.NOTHING; ) {
                Message due = messages.get(position);
                if (due.dueAt > now || !admitsOwn(parts.admission.isAtFront(position), due.size)) {
                    break;
                }
                store(due.copy(due.target, 0));
                delivered[level]++;
            }
        }
    }

    private List<Long> pendingTimers() {
        List<Long> positions = new ArrayList<>(queue(TIMERS, 0));
        positions.removeIf(position ->
                position < Math.max(start, timersCopiedBelow)
                        || deliveredTimers.contains(messages.get(position).id));
        return positions;
    }

    private void deliverTimers() {
        for (long position : pendingTimers()) {
            Message timer = messages.get(position);
            if (timer.dueAt <= now
                    && admitsOwn(parts.admission.isKindAtFront(Hold.TIMER), timer.size)) {
                store(timer.copy("reminders", 0));
                deliveredTimers.add(timer.id);
            }
        }
    }

    /** One thread revives the checkpoints of all groups, in the order of their deadlines. */
    private void revive() {
        checkpoints.sort((one, other) -> Long.compare(one.dueAt, other.dueAt));
        while (!checkpoints.isEmpty() && checkpoints.get(0).dueAt <= now) {
            Checkpoint due = checkpoints.get(0);
            Message message = messages.get(position(due.topic, due.queue, due.offset));
            if (message != null) {
                if (!admitsOwn(false, message.size)) {
                    return;
                }
                String retries = popRetryTopic(due.group, message.origin);
                createRetryTopic(due.group, retries);
                Message retry = message.copy(retries, 0);
                retry.attempts++;
                store(retry);
                onPopFailure(due.group, message);
            }
            checkpoints.remove(0);
        }
    }

    void onPopFailure(String group, Message message) {
        if (parts.admission.isPaced()) {
            parts.admission.pacer.onFailure(message.origin + "@" + group);
        }
    }

    @Override
    public Map<String, Map<Integer, Long>> offsets() {
        Map<String, Map<Integer, Long>> copy = super.offsets();
        copy.keySet()
                .removeIf(key ->
                        defect == Defect.BROADCAST_RELEASES
                                && broadcasters.containsKey(Readers.group(key)));
        return copy;
    }

    @Override
    public long epoch() {
        return 0;
    }

    @Override
    public long lastFileStart() {
        return end - end % fileSize;
    }

    @Override
    public List<Segment> oldest(int count, Predicate<Segment> isWanted) {
        List<Segment> files = new ArrayList<>();
        for (long from = start; from + fileSize < end; from += fileSize) {
            Segment segment = new Segment(from, from + fileSize, now);
            if (!isWanted.test(segment)) {
                break;
            }
            files.add(segment);
        }
        return files;
    }

    @Override
    public boolean settle() {
        return true;
    }

    @Override
    public void flush() {}

    @Override
    public boolean delete(Segment first) {
        start = first.end;
        messages.headMap(start).clear();
        return true;
    }

    @Override
    public long storedAt(long position) {
        return 0;
    }

    @Override
    public String origin(long position) {
        return messages.get(position).origin;
    }

    @Override
    public int copy(long position) {
        Message message = messages.get(position);
        return storeCopy(message.copy(message.topic, message.queue));
    }

    @Override
    public int copyAsRetry(long position, String origin, String retries) {
        return storeCopy(messages.get(position).copy(retries, 0));
    }

    private int storeCopy(Message copy) {
        if (!admitsOwn(true, copy.size)) {
            throw new NoRoom();
        }
        store(copy);
        return copy.size;
    }

    @Override
    public void snapshot(boolean isUrgent) {
        if (isUrgent || now % 10_000 == 0 || deliveredAtSnapshot == null) {
            deliveredAtSnapshot = delivered.clone();
        }
    }

    @Override
    public void addHolds(List<Hold> holds) {
        for (int level = 0; level < DELAYS_MS.length; level++) {
            long offset = deliveredAtSnapshot[level];
            long position = firstPosition(PendingMessages.DELAY_TOPIC, level, offset);
            holds.add(new Hold(position, Hold.DELAYED));
        }
    }

    @Override
    public Hold oldestTimer(long limit, boolean canCopy) {
        for (long position : pendingTimers()) {
            if (position < limit && (!canCopy || messages.get(position).dueAt < now - 10_000)) {
                return new Hold(position, Hold.TIMER);
            }
        }
        return new Hold(Hold.NOTHING, Hold.TIMER);
    }

    @Override
    public void readCheckpoints(PopCheckpoints result) {
        for (Checkpoint each : checkpoints) {
            String text =
                    String.format(
                            "{\"t\":\"%s\",\"c\":\"%s\",\"q\":%d,\"so\":%d,\"n\":1,\"pt\":%d}",
                            each.topic, each.group, each.queue, each.offset, each.dueAt);
            result.add("ck", text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void copyTimers(long limit, LongConsumer copier) {
        for (long position : pendingTimers()) {
            if (position < limit) {
                copier.accept(position);
                timersCopiedBelow = position + 1;
            }
        }
    }
}
