package dev.rmq.broker.forward;

import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.ResponseCode.SERVICE_NOT_AVAILABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.agent.ha.Relay;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.remoting.RemotingServer;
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

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;

/** The forwarder between two of RocketMQ's remoting servers on loopback. */
public final class ForwarderTest implements LocalBroker {

    private final Server old = new Server("old");
    private final Server successor = new Server("successor");
    private final NettyRemotingClient client = new NettyRemotingClient(new NettyClientConfig());
    private final NettyRemotingClient upstream = new NettyRemotingClient(new NettyClientConfig());
    private final Forwarder forwarder =
            Forwarder.install(this, upstream, Arrays.asList(old.server));
    private volatile boolean isAwaitingReplicas;
    private volatile boolean isFlushed;

    private static final class Server implements NettyRequestProcessor {
        final List<String> received = new CopyOnWriteArrayList<>();
        final ThreadPoolExecutor executor = (ThreadPoolExecutor) Executors.newFixedThreadPool(1);
        final Semaphore permits = new Semaphore(1000);
        final NettyRemotingServer server;
        final String name;
        volatile int code = ResponseCode.SUCCESS;
        volatile boolean disconnects;

        Server(String name) {
            this.name = name;
            TlsSystemConfig.tlsMode = TlsMode.DISABLED;
            NettyServerConfig config = new NettyServerConfig();
            config.setBindAddress("127.0.0.1");
            config.setListenPort(0);
            server = new NettyRemotingServer(config);
            server.registerDefaultProcessor(this, executor);
            server.start();
        }

        String address() {
            return "127.0.0.1:" + server.localListenPort();
        }

        @Override
        public RemotingCommand processRequest(
                ChannelHandlerContext context, RemotingCommand request)
                throws InterruptedException {
            received.add(request.getExtFields() + " " + request.getBody().length);
            permits.acquire();
            if (disconnects) {
                context.close();
                return null;
            }
            return RemotingCommand.createResponseCommand(code, name);
        }

        @Override
        public boolean rejectRequest() {
            return false;
        }
    }

    public ForwarderTest() {
        client.start();
    }

    @AfterEach
    public void stop() {
        client.shutdown();
        upstream.shutdown();
        for (Server each : Arrays.asList(old, successor)) {
            each.server.shutdown();
            each.executor.shutdownNow();
        }
    }

    @Override
    public boolean isAwaitingReplicas() {
        return isAwaitingReplicas;
    }

    @Override
    public void announceStop() {}

    @Override
    public List<String> peers() {
        return List.of(old.address(), successor.address());
    }

    @Test
    public void aReplyIsOfferedOnceToThePeersIfItsRequesterIsNotConnected() throws Exception {
        int reply = RequestCode.SEND_REPLY_MESSAGE_V2;
        assertEquals("old", send(reply, 1).get().getRemark());
        assertTrue(successor.received.isEmpty());

        old.code = ResponseCode.SYSTEM_ERROR;
        assertEquals("successor", send(reply, 2).get().getRemark());
        assertEquals(List.of("{Signature=of the client} 2"), successor.received);

        successor.disconnects = true;
        assertEquals("old", send(reply, 3).get().getRemark());
        assertEquals(2, old.received.stream().filter(seen -> seen.endsWith(" 3")).count());
    }

    @Test
    public void aGoClientGetsAnErrorWhileTheSuccessorIsSilent() throws Exception {
        successor.permits.drainPermits();
        forward();
        Future<RemotingCommand> ofJava = sendAndAwaitQueued(1);
        RemotingCommand request = RemotingCommand.createRequestCommand(SEND_MESSAGE, null);
        request.setLanguage(LanguageCode.GO);
        request.setBody(new byte[1]);
        RemotingCommand response = client.invoke(old.address(), request, 30_000).get();
        assertEquals(ResponseCode.SYSTEM_ERROR, response.getCode());
        assertFalse(ofJava.isDone());
    }

    @Override
    public void flush() {
        isFlushed = true;
    }

    @Override
    public void endLongPolls() {}

    @Test
    public void startsThreadsBeforeTheFirstRequest() {
        assertEquals(0, successor.executor.getPoolSize());
        Forwarder.install(this, upstream, Arrays.asList(successor.server));
        assertEquals(1, successor.executor.getPoolSize());
    }

    private Future<RemotingCommand> send(int code, int bytes) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.addExtField("Signature", "of the client");
        request.setBody(new byte[bytes]);
        return client.invoke(old.address(), request, 30_000);
    }

    private Future<RemotingCommand> sendAndAwaitQueued(int bytes) throws InterruptedException {
        long before = forwarder.bytes.get();
        Future<RemotingCommand> response = send(SEND_MESSAGE, bytes);
        while (forwarder.bytes.get() == before) {
            Thread.sleep(1);
        }
        return response;
    }

    private void forward() {
        forwarder.hold();
        forwarder.forwardTo(successor.address());
    }

    @Test
    public void onlyTheSidecarsOffsetsStayLocal() throws Exception {
        forward();
        int code = RequestCode.UPDATE_CONSUMER_OFFSET;
        assertEquals("successor", send(code, 1).get().getRemark());
        RemotingCommand copy = RemotingCommand.createRequestCommand(code, null);
        copy.addExtField(Relay.OFFSET_COPY, "true");
        copy.setBody(new byte[1]);
        assertEquals("old", client.invoke(old.address(), copy, 30_000).get().getRemark());
    }

    @Test
    public void aGoClientGetsOnlyTheSuccessOfARetry() throws Exception {
        forward();
        successor.code = ResponseCode.SYSTEM_ERROR;
        Future<RemotingCommand> failed = sendGoRetry();
        while (successor.received.isEmpty() || forwarder.bytes.get() > 0) {
            Thread.sleep(1);
        }
        successor.code = ResponseCode.SUCCESS;
        assertEquals("successor", sendGoRetry().get().getRemark());
        assertFalse(failed.isDone());
    }

    private Future<RemotingCommand> sendGoRetry() {
        RemotingCommand request =
                RemotingCommand.createRequestCommand(RequestCode.CONSUMER_SEND_MSG_BACK, null);
        request.setLanguage(LanguageCode.GO);
        request.addExtField("group", "billing");
        request.setBody(new byte[1]);
        return client.invoke(old.address(), request, 30_000);
    }

    @Test
    public void heldRequestsArriveUnchangedAndInOrder() throws Exception {
        assertEquals("old", send(SEND_MESSAGE, 9).get().getRemark());
        forwarder.hold();
        List<Future<RemotingCommand>> responses = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (int bytes = 1; bytes <= 5; bytes++) {
            responses.add(sendAndAwaitQueued(bytes));
            expected.add("{Signature=of the client} " + bytes);
        }
        assertFalse(responses.get(0).isDone() || forwarder.isIdle());
        forward();
        for (Future<RemotingCommand> response : responses) {
            assertEquals("successor", response.get().getRemark());
        }
        assertEquals(expected, successor.received);
        assertEquals(1, old.received.size());
        assertEquals(0, forwarder.bytes.get());
    }

    @Test
    public void holdWaitsForAnEarlierWrite() throws Exception {
        old.permits.drainPermits();
        send(SEND_MESSAGE, 1);
        while (old.received.isEmpty()) {
            Thread.sleep(1);
        }
        forwarder.hold();
        Thread.sleep(100);
        assertFalse(forwarder.hold() || isFlushed);
        old.permits.release();
        while (!forwarder.hold()) {
            Thread.sleep(1);
        }
        assertTrue(isFlushed);
    }

    @Test
    public void denialAndUnknownOutcomeAreErrorsAndNotResent() throws Exception {
        forward();
        successor.code = ResponseCode.NO_PERMISSION;
        assertEquals(ResponseCode.NO_PERMISSION, send(SEND_MESSAGE, 1).get().getCode());
        successor.disconnects = true;
        assertEquals(ResponseCode.SYSTEM_ERROR, send(SEND_MESSAGE, 1).get().getCode());
        successor.disconnects = false;
        send(SEND_MESSAGE, 1).get();
        assertEquals(3, successor.received.size());
        assertTrue(old.received.isEmpty());
    }

    @Test
    public void expiredRequestIsNeverForwarded() throws Exception {
        forwarder.hold();
        assertEquals(SERVICE_NOT_AVAILABLE, send(SEND_MESSAGE, 1).get().getCode());
        forward();
        send(SEND_MESSAGE, 2).get();
        assertEquals(Arrays.asList("{Signature=of the client} 2"), successor.received);
    }

    @Test
    public void requestsThatAwaitTheMasterCountTowardsTheByteLimit() throws Exception {
        int size = 4 << 20;
        successor.permits.drainPermits();
        forward();
        while (forwarder.bytes.get() + size < Forwarder.MAX_BYTES) {
            sendAndAwaitQueued(size);
        }
        RemotingCommand response = send(SEND_MESSAGE, size).get();
        assertEquals(SERVICE_NOT_AVAILABLE, response.getCode());
        assertTrue(response.getRemark().endsWith("the request queue is full"));
    }

    @Test
    public void administrationAndHeartbeatsStayLocal() throws Exception {
        forward();
        int[] codes = {RequestCode.UPDATE_BROKER_CONFIG, RequestCode.HEART_BEAT};
        for (int code : codes) {
            assertEquals("old", send(code, 1).get().getRemark());
        }
        assertEquals("successor", send(RequestCode.LOCK_BATCH_MQ, 1).get().getRemark());
    }

    @Test
    public void newMasterHoldsOnlyWritesUntilItHasReplicas() throws Exception {
        isAwaitingReplicas = true;
        Future<RemotingCommand> held = sendAndAwaitQueued(1);
        assertEquals("old", send(RequestCode.PULL_MESSAGE, 1).get().getRemark());
        assertFalse(held.isDone());
        isAwaitingReplicas = false;
        assertEquals("old", held.get().getRemark());
    }

    @Test
    public void linkageErrorLeavesTheServersUnchanged() {
        Object incompatible =
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {RemotingServer.class},
                        (proxy, method, arguments) -> {
                            throw new NoSuchMethodError(method.getName());
                        });
        List<RemotingServer> servers =
                Arrays.asList(successor.server, (RemotingServer) incompatible);
        assertThrows(LinkageError.class, () -> Forwarder.install(this, upstream, servers));
        assertNull(successor.server.getProcessorPair(SEND_MESSAGE));
    }
}
