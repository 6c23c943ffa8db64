package dev.rmq.broker.retention;

import dev.rmq.install.Internals;
import dev.rmq.install.Since;
import dev.rmq.install.Threads;
import dev.rmq.install.Version;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;

import java.lang.reflect.InvocationHandler;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Applies {@link Admission} to the writes that a broker makes itself. Its background services wait
 * for room, because some of them would drop a message after a failed write.
 */
final class Reserve {
    private static final long POLL_NANOS = 100_000_000;

    private final Retention retention;
    private final BrokerController controller;
    private final Admission admission;

    /** Null in RocketMQ 4. */
    private final Hook hook;

    /** The next offset of each delay level. */
    private final Map<?, ?> delayOffsets;

    /** Since when each thread has been waiting for room, in Unix milliseconds. */
    private final Map<Thread, Long> waiting = new ConcurrentHashMap<>();

    Reserve(Retention retention) {
        this.retention = retention;
        controller = retention.controller;
        admission = retention.parts.admission;
        hook = Version.IS_5 ? new Hook() : null;
        Object schedule = PendingMessages.schedule(controller);
        delayOffsets =
                Internals.read(schedule, "broker.schedule.ScheduleMessageService#offsetTable");
    }

    void install() {
        if (hook != null) {
            hook.install();
            return;
        }
        // RocketMQ 4 has no hooks, and no timers or POP consumers either.
        MessageStore store = controller.getMessageStore();
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    PutMessageResult refusal = beforeWrite((MessageExt) arguments[0]);
                    if (refusal == null) {
                        return Internals.passOn(store, method, arguments);
                    }
                    boolean isAsync = method.getReturnType() == CompletableFuture.class;
                    return isAsync ? CompletableFuture.completedFuture(refusal) : refusal;
                };
        Internals.call(
                PendingMessages.schedule(controller),
                "store.schedule.ScheduleMessageService#setWriteMessageStore(1)|5",
                Internals.implement(MessageStore.class, handler));
    }

    @Since("5.0.0")
    private final class Hook implements PutMessageHook {
        private final boolean mergesByConfig =
                controller.getBrokerConfig().isEnablePopBufferMerge();

        /** After the agent's hooks, which repeat a refused write, and before RocketMQ's. */
        void install() {
            List<PutMessageHook> hooks = controller.getMessageStore().getPutMessageHookList();
            int index = 0;
            while (hooks.get(index).hookName().startsWith("rmq")) {
                index++;
            }
            hooks.add(index, this);
        }

        /**
         * A checkpoint and its acknowledgement can be larger than their message. In the buffer,
         * they cancel each other, and the group's offset waits for that.
         */
        void mergeCheckpoints(boolean isRejecting) {
            controller.getBrokerConfig().setEnablePopBufferMerge(mergesByConfig || isRejecting);
        }

        @Override
        public String hookName() {
            return "rmqReserve";
        }

        @Override
        public PutMessageResult executeBeforePutMessage(MessageExt message) {
            return beforeWrite(message);
        }
    }

    void update(boolean isRejecting) {
        if (hook != null) {
            hook.mergeCheckpoints(isRejecting);
        }
        // The transaction check of RocketMQ 4 writes past this class.
        boolean needsCheck = !Version.IS_5 && admission.isKindAtFront(Hold.TRANSACTIONAL);
        if (admission.admitsNewMessage() || needsCheck && admission.admitsOwnWrite(true, 0)) {
            retention.log.allowWrites();
        }
    }

    /** Returns when the first of the waiting writes began to wait, or 0. */
    long waitingSince() {
        return waiting.values().stream().min(Long::compare).orElse(0L);
    }

    /** Returns null if the message may be written. */
    private PutMessageResult beforeWrite(MessageExt message) {
        if (!admission.isPaced() || !retention.isMaster()) {
            return null;
        }
        String thread = Thread.currentThread().getName();
        String topic = message.getTopic();
        if (thread.startsWith(Threads.REVIVAL) && topic.startsWith(Readers.RETRY)) {
            String group = message.getProperty("ORIGIN_GROUP");
            if (group != null) {
                admission.pacer.onFailure(Readers.origin(group, topic) + "@" + group);
            }
        }
        int size = message.getBody() == null ? 0 : message.getBody().length;
        if (admission.admitsOwnWrite(false, size) || isAdmitted(message, thread, size)) {
            retention.log.allowWrites();
            return null;
        }
        return new PutMessageResult(PutMessageStatus.SERVICE_NOT_AVAILABLE, null);
    }

    private boolean isAdmitted(MessageExt message, String thread, int size) {
        if (Threads.deliversDelays(thread)) {
            long position = delayedPosition(message);
            return await(() -> admission.isAtFront(position), size);
        }
        if (thread.contains(Threads.DUE_TIMERS) || thread.contains(Threads.NEW_TIMERS)) {
            return await(() -> admission.isKindAtFront(Hold.TIMER), size);
        }
        if (thread.startsWith(Threads.TRANSACTION_CHECKS)) {
            return await(() -> admission.isKindAtFront(Hold.TRANSACTIONAL), size);
        }
        if (thread.startsWith(Threads.REVIVAL)) {
            // The cleaner writes the retries that hold the oldest file.
            return await(() -> false, size);
        }
        if (thread.startsWith(Threads.CHECKPOINTS)) {
            return await(() -> true, size);
        }
        if (thread.startsWith(Threads.ACK) && "ck".equals(message.getTags())) {
            return admission.admitsRenewal();
        }
        // SendGate has decided about the messages and retries of clients. The checkpoints and
        // acknowledgements of POP consumers are limited by their deliveries.
        boolean isNeeded =
                thread.startsWith(Threads.SEND)
                        || thread.startsWith("rmq-cleaner")
                        || thread.startsWith("rmq-retries-")
                        || message.getTopic().startsWith("rmq_sys_REVIVE_LOG_")
                        || message.getTopic().equals("RMQ_SYS_TRANS_OP_HALF_TOPIC")
                        || admission.isKindAtFront(Hold.TRANSACTIONAL);
        return admission.admitsOwnWrite(isNeeded, size);
    }

    /** Returns false if the broker stops, or is demoted, before the write fits. */
    private boolean await(BooleanSupplier advancesOldestHold, int size) {
        try {
            while (!admission.admitsOwnWrite(advancesOldestHold.getAsBoolean(), size)) {
                if (!retention.isMaster() || Thread.currentThread().isInterrupted()) {
                    return false;
                }
                waiting.putIfAbsent(Thread.currentThread(), System.currentTimeMillis());
                LockSupport.parkNanos(POLL_NANOS);
            }
            return true;
        } finally {
            waiting.remove(Thread.currentThread());
        }
    }

    /** Returns the position of a due message, which is the next one of its delay level. */
    private long delayedPosition(MessageExt due) {
        Broker broker = retention.parts.broker;
        long[] heads = new long[PendingMessages.delayLevels(controller)];
        for (int queue = 0; queue < heads.length; queue++) {
            Long offset = (Long) delayOffsets.get(queue + 1);
            heads[queue] =
                    broker.firstPosition(
                            PendingMessages.DELAY_TOPIC, queue, offset == null ? 0 : offset);
        }
        Arrays.sort(heads);
        String id = MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX;
        for (int i = 0; i < heads.length && heads[i] != Hold.NOTHING; i++) {
            MessageExt head = controller.getMessageStore().lookMessageByOffset(heads[i]);
            if (head != null
                    && head.getBornTimestamp() == due.getBornTimestamp()
                    && head.getReconsumeTimes() == due.getReconsumeTimes()
                    && due.getTopic().equals(head.getProperty(MessageConst.PROPERTY_REAL_TOPIC))
                    && Objects.equals(head.getProperty(id), due.getProperty(id))) {
                return heads[i];
            }
        }
        // It could be the oldest hold, which must never wait.
        return 0;
    }
}
