package dev.rmq.broker.retention;

import dev.rmq.agent.remoting.Client;
import dev.rmq.broker.Responses;
import dev.rmq.install.Internals;
import dev.rmq.install.Version;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.SendMessageProcessor;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Puts checks before RocketMQ's request processors, where ACL has already admitted a request. */
final class Processors {
    /** A client repeats a refused retry or an empty poll at once. */
    private static final long DEFERRAL_MS = 1000;

    private static final String ASYNC_SEND =
            "broker.processor.SendMessageProcessor#asyncProcessRequest(2)|5";

    /** Returned by a check that has arranged its own response. */
    static final RemotingCommand DEFERRED = RemotingCommand.createResponseCommand(0, null);

    interface Check {
        /** Returns the response, or null to pass the request on. */
        RemotingCommand before(ChannelHandlerContext context, RemotingCommand request);
    }

    private final List<RemotingServer> servers;
    private final ScheduledExecutorService deferrals =
            Executors.newSingleThreadScheduledExecutor(Client::daemon);

    Processors(BrokerController broker) {
        Object fast =
                Version.IS_5
                        ? Internals.call(
                                broker, "broker.BrokerController#getFastRemotingServer(0)|4")
                        : Internals.read(broker, "broker.BrokerController#fastRemotingServer|5");
        servers = Arrays.asList(broker.getRemotingServer(), (RemotingServer) fast);
    }

    /** Sends a response after a pause, and returns {@link #DEFERRED}. */
    RemotingCommand defer(
            ChannelHandlerContext context, RemotingCommand request, RemotingCommand response) {
        deferrals.schedule(
                () -> Responses.send(context, request, response),
                DEFERRAL_MS,
                TimeUnit.MILLISECONDS);
        return DEFERRED;
    }

    void add(Check check, int... codes) {
        for (RemotingServer server : servers) {
            for (int code : codes) {
                wrap(server, code, check);
            }
        }
    }

    private void wrap(RemotingServer server, int code, Check check) {
        Object pair = Internals.call(server, "remoting.RemotingServer#getProcessorPair(1)", code);
        if (pair == null) {
            pair =
                    Internals.read(
                            server,
                            "remoting.netty.NettyRemotingAbstract#defaultRequestProcessorPair"
                                + "|remoting.netty.NettyRemotingAbstract#defaultRequestProcessor");
        }
        NettyRequestProcessor stock = Internals.call(pair, "remoting.common.Pair#getObject1(0)");
        // In RocketMQ 4, the plain method would block its thread until a message is replicated.
        boolean isAsync = !Version.IS_5 && stock instanceof SendMessageProcessor;
        NettyRequestProcessor wrapper =
                new NettyRequestProcessor() {
                    @Override
                    public RemotingCommand processRequest(
                            ChannelHandlerContext context, RemotingCommand request)
                            throws Exception {
                        RemotingCommand response = check.before(context, request);
                        if (response != null) {
                            return response == DEFERRED ? null : response;
                        }
                        if (!isAsync) {
                            return stock.processRequest(context, request);
                        }
                        Internals.<CompletableFuture<?>>call(stock, ASYNC_SEND, context, request)
                                .thenAccept(result -> {
                                    if (result != null) {
                                        Responses.send(context, request, (RemotingCommand) result);
                                    }
                                });
                        return null;
                    }

                    @Override
                    public boolean rejectRequest() {
                        return stock.rejectRequest();
                    }
                };
        server.registerProcessor(
                code, wrapper, Internals.call(pair, "remoting.common.Pair#getObject2(0)"));
    }
}
