package dev.rmq.broker.forward;

import dev.rmq.broker.Responses;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** A client's request that is forwarded, processed locally or rejected, exactly once. */
final class HeldRequest {
    private static final int OVERHEAD_BYTES = 1024;
    private static final int WRITE_TIMEOUT_MS = 10_000;

    /** The Go client waits 3 s. */
    private static final int GO_DEADLINE_MS = 2800;

    /** Longer than the clients' long polls. */
    private static final int READ_TIMEOUT_MS = 35_000;

    final long receivedAt = System.nanoTime();
    private final Gate gate;
    private final ChannelHandlerContext context;
    private final RemotingCommand request;
    private final AtomicLong totalBytes;
    private final AtomicBoolean isFreed = new AtomicBoolean();
    private final long size;
    private volatile Future<?> lastResort;

    /** Adds the request's size to {@code totalBytes} until it is freed. */
    HeldRequest(
            Gate gate,
            ChannelHandlerContext context,
            RemotingCommand request,
            AtomicLong totalBytes) {
        this.gate = gate;
        this.context = context;
        this.request = request;
        this.totalBytes = totalBytes;
        size = sizeOf(request);
        totalBytes.addAndGet(size);
    }

    static long sizeOf(RemotingCommand request) {
        long header = 2L * (request.getRemark() + request.getExtFields()).length();
        return OVERHEAD_BYTES + header + (request.getBody() == null ? 0 : request.getBody().length);
    }

    /**
     * Gives a Go client an error just before its send would time out, because rocketmq-client-go
     * 2.1.2 panics when an asynchronous send does. It ignores a second response.
     */
    void protectFromTimeout() {
        if (request.getLanguage() == LanguageCode.GO
                && gate.isWrite
                && !request.isOnewayRPC()
                && !Responses.ignoresErrors(request)) {
            RemotingCommand late = unknown(new TimeoutException());
            late.setOpaque(request.getOpaque());
            Channel channel = context.channel();
            lastResort =
                    channel.eventLoop()
                            .schedule(
                                    () -> channel.writeAndFlush(late),
                                    GO_DEADLINE_MS,
                                    TimeUnit.MILLISECONDS);
        }
    }

    /** Java and Go producers retry a synchronous send after this response. */
    static RemotingCommand unavailable(String reason) {
        return RemotingCommand.createResponseCommand(
                ResponseCode.SERVICE_NOT_AVAILABLE, "the master is changing: " + reason);
    }

    /** The client's signature stays valid, because it covers only the fields and the body. */
    static RemotingCommand copy(RemotingCommand request) {
        RemotingCommand copy = RemotingCommand.createRequestCommand(request.getCode(), null);
        copy.setVersion(request.getVersion());
        copy.setLanguage(request.getLanguage());
        copy.setSerializeTypeCurrentRPC(request.getSerializeTypeCurrentRPC());
        copy.setRemark(request.getRemark());
        copy.setExtFields(request.getExtFields());
        copy.setBody(request.getBody());
        return copy;
    }

    void forward(RemotingClient client, String master)
            throws InterruptedException, RemotingException {
        if (!Responses.isAwaited(request)) {
            client.invokeOneway(master, copy(request), WRITE_TIMEOUT_MS);
            free();
            return;
        }
        client.invoke(master, copy(request), gate.isWrite ? WRITE_TIMEOUT_MS : READ_TIMEOUT_MS)
                .whenComplete(
                        (response, error) -> respond(error == null ? response : unknown(error)));
    }

    /** The broker's own queue limits apply from here on. */
    void processLocally() {
        free();
        if (gate.stock.rejectRequest()) {
            respond(unavailable("this broker does not accept the request"));
            return;
        }
        Runnable task =
                () -> {
                    try {
                        respond(gate.stock.processRequest(context, request));
                    } catch (Exception e) {
                        respond(unknown(e));
                    }
                };
        gate.executor.submit(new RequestTask(task, context.channel(), request));
    }

    /** As after a lost connection, the client decides whether to send the request again. */
    static RemotingCommand unknown(Throwable error) {
        return RemotingCommand.createResponseCommand(
                ResponseCode.SYSTEM_ERROR,
                "the master is changing, and the outcome of this request is unknown: "
                        + error.getClass().getSimpleName());
    }

    /** {@code response} is null if RocketMQ's processor responds by itself. */
    void respond(RemotingCommand response) {
        free();
        if (response != null) {
            if (lastResort != null) {
                lastResort.cancel(false);
            }
            Responses.send(context, request, response);
        }
    }

    void free() {
        if (!isFreed.getAndSet(true)) {
            totalBytes.addAndGet(-size);
        }
    }
}
