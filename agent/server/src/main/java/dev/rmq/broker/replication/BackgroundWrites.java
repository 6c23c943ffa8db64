package dev.rmq.broker.replication;

import dev.rmq.install.Threads;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Holds a background service of RocketMQ until its write is replicated, however long that takes.
 *
 * <p>The revival of POP messages advances its offset even after a failed write, which loses the
 * retry. The transaction check counts attempts while no commit can succeed, and then discards the
 * transaction.
 */
final class BackgroundWrites implements PutMessageHook {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Other failures are caused by the message itself, so a repeated write would fail too. */
    private static final Set<PutMessageStatus> TEMPORARY_FAILURES =
            EnumSet.of(
                    PutMessageStatus.IN_SYNC_REPLICAS_NOT_ENOUGH,
                    PutMessageStatus.SERVICE_NOT_AVAILABLE,
                    PutMessageStatus.OS_PAGE_CACHE_BUSY,
                    PutMessageStatus.CREATE_MAPPED_FILE_FAILED,
                    PutMessageStatus.FLUSH_DISK_TIMEOUT,
                    PutMessageStatus.UNKNOWN_ERROR);

    private final String threadPrefix;
    private final BooleanSupplier isStopped;
    private final Function<MessageExtBrokerInner, PutMessageResult> store;
    private final Replication replication;

    /** The store calls this hook again for the hook's own write. */
    private final ThreadLocal<Boolean> isWriting = ThreadLocal.withInitial(() -> false);

    /**
     * Creates a hook for the threads of one service.
     *
     * @param isStopped true once an error would end the service's round without a commit
     */
    BackgroundWrites(
            String threadPrefix,
            BooleanSupplier isStopped,
            Function<MessageExtBrokerInner, PutMessageResult> store,
            Replication replication) {
        this.threadPrefix = threadPrefix;
        this.isStopped = isStopped;
        this.store = store;
        this.replication = replication;
    }

    static List<PutMessageHook> ofServices(BrokerController broker, Replication replication) {
        MessageStore store = broker.getMessageStore();
        Revival revival = new Revival(broker.getAckMessageProcessor());
        return Arrays.asList(
                new BackgroundWrites(
                        Threads.REVIVAL, revival::isStopped, store::putMessage, replication),
                new BackgroundWrites(
                        Threads.TRANSACTION_CHECKS,
                        () ->
                                !replication.isMaster()
                                        || broker.getTransactionalMessageCheckService().isStopped(),
                        store::putMessage,
                        replication));
    }

    @Override
    public String hookName() {
        return "rmq" + threadPrefix;
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        if (!Thread.currentThread().getName().startsWith(threadPrefix) || isWriting.get()) {
            return null;
        }
        isWriting.set(true);
        try {
            return write((MessageExtBrokerInner) message);
        } finally {
            isWriting.set(false);
        }
    }

    private PutMessageResult write(MessageExtBrokerInner message) {
        message.setWaitStoreMsgOK(true);
        while (!isStopped.getAsBoolean()) {
            long epoch = replication.epoch();
            PutMessageResult result = store.apply(message);
            if (!TEMPORARY_FAILURES.contains(result.getPutMessageStatus())) {
                return result;
            }
            // Writing an appended message again would duplicate it.
            if (wasAppended(result) && awaitReplication(epoch)) {
                result.setPutMessageStatus(PutMessageStatus.PUT_OK);
                return result;
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
        // The transaction check catches every exception, and would repeat the write for a minute.
        throw new Error("this round ends, because the broker stops or is no longer the master");
    }

    private static boolean wasAppended(PutMessageResult result) {
        return result.getAppendMessageResult() != null && result.getAppendMessageResult().isOk();
    }

    /** Returns false if the service stops, or if the message may have been truncated. */
    private boolean awaitReplication(long epoch) {
        while (!isStopped.getAsBoolean()
                && replication.isMaster()
                && replication.epoch() == epoch) {
            if (replication.confirm(epoch).join()) {
                return true;
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
        return false;
    }
}
