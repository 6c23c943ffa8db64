package dev.rmq.retention;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;

/** Rejects new messages with a reason. It wraps the send processors only while it is closed. */
final class SendGate {
    private static final int[] CODES = {
        RequestCode.SEND_MESSAGE, RequestCode.SEND_MESSAGE_V2, RequestCode.SEND_BATCH_MESSAGE
    };

    private final List<RemotingServer> servers = new ArrayList<>();
    private final List<Runnable> restorations = new ArrayList<>();

    /** Empty while the gate is open. */
    volatile String reason = "";

    SendGate(BrokerController broker, boolean isVersion5) {
        servers.add(broker.getRemotingServer());
        servers.add(
                isVersion5
                        ? Reflection.call(broker, "getFastRemotingServer")
                        : (RemotingServer)
                                Reflection.field(
                                        BrokerController.class, broker, "fastRemotingServer"));
    }

    /** Opens the gate if {@code newReason} is empty, and closes it otherwise. */
    void update(String newReason) {
        boolean wasOpen = reason.isEmpty();
        reason = newReason;
        if (wasOpen == newReason.isEmpty()) {
            return;
        }
        Retention.log(
                wasOpen ? "rejecting new messages: " + reason : "accepting new messages again");
        restorations.forEach(Runnable::run);
        restorations.clear();
        if (wasOpen) {
            for (RemotingServer server : servers) {
                for (int code : CODES) {
                    wrap(server, code);
                }
            }
        }
    }

    private void wrap(RemotingServer server, int code) {
        Object pair = Reflection.call(server, "getProcessorPair", code);
        NettyRequestProcessor stock = Reflection.call(pair, "getObject1");
        ExecutorService executor = Reflection.call(pair, "getObject2");
        restorations.add(() -> server.registerProcessor(code, stock, executor));
        server.registerProcessor(
                code,
                new NettyRequestProcessor() {
                    @Override
                    public RemotingCommand processRequest(
                            ChannelHandlerContext context, RemotingCommand request)
                            throws Exception {
                        String current = reason;
                        return current.isEmpty() || isAdmitted(request)
                                ? stock.processRequest(context, request)
                                : RemotingCommand.createResponseCommand(
                                        ResponseCode.SERVICE_NOT_AVAILABLE, current);
                    }

                    @Override
                    public boolean rejectRequest() {
                        return stock.rejectRequest();
                    }
                },
                executor);
    }

    /** A consumer can send a retry like a new message. Proxies share their consumers in a topic. */
    private static boolean isAdmitted(RemotingCommand request) {
        String field = request.getCode() == RequestCode.SEND_MESSAGE ? "topic" : "b";
        String topic = request.getExtFields().getOrDefault(field, "");
        return topic.startsWith(Readers.RETRY)
                || topic.startsWith(Readers.DEAD_LETTERS)
                || topic.equals("DefaultHeartBeatSyncerTopic");
    }
}
