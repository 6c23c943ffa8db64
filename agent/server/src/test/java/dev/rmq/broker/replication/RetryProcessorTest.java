package dev.rmq.broker.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Retries through RocketMQ's remoting server on loopback. */
public final class RetryProcessorTest implements NettyRequestProcessor {
    private enum Outcome {
        STORED,
        NOT_REPLICATED,
        TOO_FEW_REPLICAS,
        DEMOTED,
        DENIED,
        ERROR_RESPONSE,
        EXCEPTION
    }

    private final FakeReplication replication = new FakeReplication();
    private final NettyRemotingClient client = new NettyRemotingClient(new NettyClientConfig());
    private final NettyRemotingServer server;
    private volatile Outcome outcome = Outcome.STORED;

    public RetryProcessorTest() {
        TlsSystemConfig.tlsMode = TlsMode.DISABLED;
        NettyServerConfig config = new NettyServerConfig();
        config.setBindAddress("127.0.0.1");
        config.setListenPort(0);
        server = new NettyRemotingServer(config);
        new RetryProcessor(this, replication).register(server);
        server.setRequestPipeline((context, request) -> {
            if (outcome == Outcome.DENIED) {
                throw new AbortProcessException(ResponseCode.NO_PERMISSION, "denied");
            }
        });
        server.start();
        client.start();
    }

    @AfterEach
    public void stop() {
        client.shutdown();
        server.shutdown();
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand request) {
        if (outcome == Outcome.EXCEPTION) {
            throw new IllegalStateException("the store failed");
        }
        boolean isError = outcome == Outcome.ERROR_RESPONSE;
        return RemotingCommand.createResponseCommand(
                isError ? ResponseCode.SYSTEM_ERROR : ResponseCode.SUCCESS, null);
    }

    @Override
    public boolean rejectRequest() {
        return outcome == Outcome.DEMOTED;
    }

    private Future<RemotingCommand> retry(LanguageCode language) {
        RemotingCommand request =
                RemotingCommand.createRequestCommand(RequestCode.CONSUMER_SEND_MSG_BACK, null);
        request.setLanguage(language);
        return client.invoke("127.0.0.1:" + server.localListenPort(), request, 50_000);
    }

    /** Returns true if the client would commit its offset. */
    private boolean commits(LanguageCode language) throws Exception {
        Future<RemotingCommand> response = retry(language);
        if (outcome == Outcome.STORED || outcome == Outcome.NOT_REPLICATED) {
            replication.pending.take().complete(outcome == Outcome.STORED);
        }
        if (language == LanguageCode.JAVA || outcome == Outcome.STORED) {
            return response.get().getCode() == ResponseCode.SUCCESS;
        }
        try {
            return response.get(300, TimeUnit.MILLISECONDS) != null;
        } catch (TimeoutException silent) {
            return false;
        }
    }

    @Test
    public void everyClientCommitsOnlyAfterReplication() throws Exception {
        for (Outcome each : Outcome.values()) {
            outcome = each;
            replication.lacksReplicas = each == Outcome.TOO_FEW_REPLICAS;
            for (LanguageCode language : new LanguageCode[] {LanguageCode.GO, LanguageCode.JAVA}) {
                assertEquals(each == Outcome.STORED, commits(language), language + " " + each);
            }
        }
    }

    @Test
    public void noThreadWaitsForReplication() throws Exception {
        List<Future<RemotingCommand>> responses = new ArrayList<>();
        List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            responses.add(retry(LanguageCode.GO));
            waiting.add(replication.pending.take());
        }
        assertFalse(responses.stream().anyMatch(Future::isDone));
        waiting.forEach(confirmation -> confirmation.complete(true));
        for (Future<RemotingCommand> response : responses) {
            assertEquals(ResponseCode.SUCCESS, response.get().getCode());
        }
    }
}
