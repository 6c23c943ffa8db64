package dev.rmq.retention;

import dev.rmq.agent.remoting.Client;
import dev.rmq.broker.Responses;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRemotingAbstract;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Puts checks before RocketMQ's request processors, where ACL has already admitted a request. */
final class Processors {
    /** A client repeats a refused retry or an empty poll at once. */
    private static final long DEFERRAL_MS = 1000;

    /** Returned by a check that has arranged its own response. */
    static final RemotingCommand DEFERRED = RemotingCommand.createResponseCommand(0, null);

    interface Check {
        /** Returns the response, or null to pass the request on. */
        RemotingCommand before(ChannelHandlerContext context, RemotingCommand request);
    }

    private final List<RemotingServer> servers;
    private final boolean isVersion5;
    private final ScheduledExecutorService deferrals =
            Executors.newSingleThreadScheduledExecutor(Client::daemon);

    Processors(BrokerController broker, boolean isVersion5) {
        this.isVersion5 = isVersion5;
        Object fast =
                isVersion5
                        ? Reflection.call(broker, "getFastRemotingServer")
                        : Reflection.field(BrokerController.class, broker, "fastRemotingServer");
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
        Object pair = Reflection.call(server, "getProcessorPair", code);
        if (pair == null) {
            String name = isVersion5 ? "defaultRequestProcessorPair" : "defaultRequestProcessor";
            pair = Reflection.field(NettyRemotingAbstract.class, server, name);
        }
        NettyRequestProcessor stock = Reflection.call(pair, "getObject1");
        // In RocketMQ 4, the plain method would block its thread until a message is replicated.
        Method async =
                !isVersion5 && stock.getClass().getSimpleName().equals("SendMessageProcessor")
                        ? Reflection.method(stock.getClass(), "asyncProcessRequest", 2)
                        : null;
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
                        if (async == null) {
                            return stock.processRequest(context, request);
                        }
                        ((CompletableFuture<?>) async.invoke(stock, context, request))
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
                code, wrapper, Reflection.<ExecutorService>call(pair, "getObject2"));
    }
}
