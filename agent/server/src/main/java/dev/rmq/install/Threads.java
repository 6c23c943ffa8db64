package dev.rmq.install;

/** The beginnings of the names of RocketMQ's threads, by which a store hook knows its caller. */
public final class Threads {
    public static final String SEND =
            Internals.text("broker.BrokerController#'SendMessageThread_'");
    public static final String REPLY =
            Internals.text("broker.BrokerController#'ProcessReplyMessageThread_'");
    public static final String COMMIT =
            Internals.text("broker.BrokerController#'EndTransactionThread_'");
    public static final String ACK =
            Internals.text("broker.BrokerController#'AckMessageThread_'|4");
    public static final String REVIVAL =
            Internals.text("broker.processor.PopReviveService#'PopReviveService_'|4");
    public static final String DELAYS =
            Internals.text("broker.schedule.ScheduleMessageService#'ScheduleMessageTimerThread_'");

    /** Delivers delayed messages with {@code enableScheduleAsyncDeliver}. */
    public static final String ASYNC_DELAYS =
            Internals.text(
                    "broker.schedule.ScheduleMessageService#'ScheduleMessageExecutorHandleThread_'"
                            + "|4");

    // These services name their threads after their classes.
    public static final String CHECKPOINTS =
            Internals.text("broker.processor.PopBufferMergeService#'PopBufferMergeService'|4");
    public static final String TRANSACTION_CHECKS =
            Internals.text(
                    "broker.transaction.TransactionalMessageCheckService"
                            + "#'TransactionalMessageCheckService'");
    public static final String NEW_TIMERS =
            Internals.text("store.timer.TimerMessageStore#'TimerEnqueue'|4");
    public static final String DUE_TIMERS =
            Internals.text("store.timer.TimerMessageStore#'TimerDequeue'|4");

    public static final String RAFT_FLUSHER =
            Internals.text(
                    "io.openmessaging.storage.dledger.store.file.DLedgerMmapFileStore#'DLedgerFlushDataService'");

    private Threads() {}

    public static boolean deliversDelays(String thread) {
        return thread.startsWith(DELAYS) || thread.startsWith(ASYNC_DELAYS);
    }
}
