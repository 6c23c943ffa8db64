import apache.rocketmq.v2.ClientType;
import apache.rocketmq.v2.MessagingServiceGrpc;
import apache.rocketmq.v2.TelemetryCommand;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.client.impl.ClientRemotingProcessor;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingSendRequestException;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.RequestHeaderRegistry;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Sends every request to the broker and the proxy of tests/e2e/values/acl.yaml, as each kind of
 * user.
 *
 * <p>Arguments: the administrator's password, the users' password, the broker's address, and
 * optionally the proxy's remoting and gRPC addresses. It prints one line per request: {@code SERVER
 * USER TARGET REQUEST VERDICT}. "allowed" means that the request passed ACL, even if it failed
 * later. The administrator's requests come last, because they delete topics.
 */
public final class RequestMatrix {
    private static final String[] USERS = {"anonymous", "no-rules", "with-rules"};
    private static final boolean HAS_MONITOR = Boolean.getBoolean("monitor");
    private static final boolean WATCHES_CHECKS = Boolean.getBoolean("checks");
    private static final int TIMEOUT_MS = 5_000;

    /** A proxy reports a denial as a system error, so only the text identifies it. */
    private static final Pattern DENIAL =
            Pattern.compile(
                    "has no permission|username cannot be null|authorization context|cannot"
                            + " authorize|(?i)(topic|group|groupName|subscription|list|ack) is"
                            + " (null|empty)\\.|retry topic does not match");

    /** Where a message's body starts in the commit log. */
    private static final int BODY_OFFSET = 88;

    /** One body with the fields of all remoting requests. */
    private static final String REMOTING_BODY =
            "{'topic':'$T','group':'$G','groupName':'$G','consumerGroup':'$G','clientID':'matrix','clientId':'matrix',"
                + "'subscriptionData':{'topic':'$T'},'mqSet':[{'topic':'$T','brokerName':'rocketmq-broker'}],"
                + "'acks':[{'t':'$T','c':'$G'}],'subscriptionSet':[{'topic':'$T','group':'$G'}],"
                + "'topicConfigList':[{'topicName':'$T'}],'groupConfigList':[{'groupName':'$G'}],"
                + "'consumerDataSet':[{'groupName':'$G','subscriptionDataSet':[{'topic':'$T'}]}]}";

    /** One message with the fields of all gRPC requests. */
    private static final String GRPC_BODY =
            "{'topic':{'name':'$T'},'group':{'name':'$G'},'clientType':'SIMPLE_CONSUMER',"
                    + "'messages':[{'topic':{'name':'$T'}}],'messageQueue':{'topic':{'name':'$T'}},"
                    + "'settings':{'clientType':'SIMPLE_CONSUMER','subscription':"
                    + "{'group':{'name':'$G'},'subscriptions':[{'topic':{'name':'$T'}}]}}}";

    /** What a request names. The user "with-rules" has rules only for "orders" and "readers". */
    private enum Target {
        OWN("orders", "readers"),
        OTHER_TOPIC("payments", "readers"),
        OTHER_GROUP("orders", "billing"),
        OTHER_RETRIES("%RETRY%billing", "readers"),
        NOTHING("", "");

        final String topic;
        final String group;

        Target(String topic, String group) {
            this.topic = topic;
            this.group = group;
        }

        String fill(String json) {
            return json.replace('\'', '"').replace("$T", topic).replace("$G", group);
        }
    }

    private final String adminPassword;
    private final String userPassword;
    private final NettyRemotingClient client = new NettyRemotingClient(new NettyClientConfig());
    private final Set<Integer> codes = new TreeSet<>();
    private final Map<String, String> defaults = new HashMap<>();

    /** How many transaction checks each producer has received, by {@code SERVER USER TOPIC}. */
    private final Map<String, Integer> checks = new ConcurrentHashMap<>();

    private long ownMessage;
    private long otherMessage;
    private long misdirectedMessage;
    private long halfMessage;

    private RequestMatrix(String adminPassword, String userPassword) throws Exception {
        this.adminPassword = adminPassword;
        this.userPassword = userPassword;
        RequestHeaderRegistry.getInstance().initialize();
        for (Field constant : RequestCode.class.getFields()) {
            codes.add(constant.getInt(null));
            Class<?> header =
                    RequestHeaderRegistry.getInstance().getRequestHeader(constant.getInt(null));
            for (Field field : header == null ? new Field[0] : header.getDeclaredFields()) {
                // "0" is a valid string, number and boolean.
                defaults.put(field.getName(), "0");
            }
        }
        defaults.keySet()
                .removeIf(name ->
                        name.matches("(?i).*(topic|topicList|groups?|groupName)|b|boundaryType"));
        defaults.put("defaultTopic", "TBW102");
        defaults.put("topicFilterType", "SINGLE_TAG");
        defaults.put("producerGroup", "0");
        defaults.put("bname", "rocketmq-broker");
        defaults.put("n", "rocketmq-broker");
        defaults.put("commitOrRollback", "12");
        client.start();
    }

    public static void main(String[] args) {
        try {
            new RequestMatrix(args[0], args[1]).run(args);
            System.exit(0);
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private void run(String[] args) throws Exception {
        String broker = args[2];
        ownMessage = store(broker, Target.OWN, "orders");
        otherMessage = store(broker, Target.OTHER_TOPIC, "payments");
        misdirectedMessage = store(broker, Target.OWN, "payments");
        halfMessage = store(broker, Target.OWN, "orders\u0002TRAN_MSG\u0001true");
        if (WATCHES_CHECKS) {
            watchTransactionChecks(args);
        }
        if (args.length > 3) {
            sendGrpcRequests(args[4]);
        }
        reportTransactionChecks();
        if (args.length > 3) {
            sendRemotingRequests("proxy", args[3]);
        }
        sendRemotingRequests("broker", broker);
    }

    /** Stores a message whose body imitates a stored message, and returns its offset. */
    private long store(String broker, Target target, String commitTopic) throws Exception {
        MessageExt imitation = new MessageExt();
        imitation.setTopic("orders");
        imitation.setBody(new byte[1]);
        imitation.setBornHost(new InetSocketAddress("127.0.0.1", 1));
        imitation.setStoreHost(imitation.getBornHost());
        RemotingCommand request = request(RequestCode.SEND_MESSAGE, target);
        request.addExtField("properties", "PGROUP\u00010\u0002REAL_TOPIC\u0001" + commitTopic);
        request.setBody(MessageDecoder.encode(imitation, false));
        RemotingCommand response = send(broker, "admin", request);
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new IllegalStateException("cannot store a message: " + response);
        }
        return MessageDecoder.decodeMessageId(response.getExtFields().get("msgId")).getOffset();
    }

    /** Leaves transactions open, and lets a user without a rule join each producer group. */
    private void watchTransactionChecks(String[] args) throws Exception {
        for (int i = 2; i < Math.min(args.length, 4); i++) {
            String server = i == 2 ? "broker" : "proxy";
            for (String user : new String[] {"mixture", "with-rules"}) {
                joinProducerGroup(server, args[i], user);
            }
            leaveOpen(args[i], "transactional", server);
        }
        if (args.length > 4) {
            joinAsGrpcProducer(args[4]);
            leaveOpen(args[2], "transactional", "transactional");
            leaveOpen(args[2], "payments", "transactional");
        }
    }

    private void leaveOpen(String address, String topic, String group) throws Exception {
        RemotingCommand request = request(RequestCode.SEND_MESSAGE, Target.OWN);
        request.addExtField("topic", topic);
        request.addExtField("producerGroup", group);
        request.addExtField("sysFlag", "4");
        String properties = "TRAN_MSG=true;PGROUP=" + group + ";UNIQ_KEY=" + topic + group;
        request.addExtField("properties", properties.replace('=', '\1').replace(';', '\2'));
        RemotingCommand response = send(address, "admin", request);
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new IllegalStateException("cannot open a transaction: " + response);
        }
    }

    private void joinProducerGroup(String server, String address, String user) throws Exception {
        String name = server + " " + user + " transactional";
        checks.put(name, 0);
        NettyRemotingClient producer = new NettyRemotingClient(new NettyClientConfig());
        producer.registerRPCHook(new AclClientRPCHook(new SessionCredentials(user, userPassword)));
        producer.registerProcessor(
                RequestCode.CHECK_TRANSACTION_STATE,
                new ClientRemotingProcessor(null) {
                    @Override
                    public RemotingCommand processRequest(
                            ChannelHandlerContext context, RemotingCommand check) {
                        checks.merge(name, 1, Integer::sum);
                        return null;
                    }
                },
                null);
        producer.start();
        RemotingCommand heartbeat = request(RequestCode.HEART_BEAT, Target.NOTHING);
        String body =
                "{'clientID':'" + user + "','producerDataSet':[{'groupName':'" + server + "'}]}";
        heartbeat.setBody(Target.NOTHING.fill(body).getBytes(StandardCharsets.UTF_8));
        RemotingCommand response = producer.invokeSync(address, heartbeat, TIMEOUT_MS);
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new IllegalStateException("cannot join a producer group: " + response);
        }
    }

    private void joinAsGrpcProducer(String address) throws Exception {
        checks.put("grpc mixture transactional", 0);
        checks.put("grpc mixture payments", 0);
        ClientCall<TelemetryCommand, TelemetryCommand> call =
                ManagedChannelBuilder.forTarget(address)
                        .usePlaintext()
                        .build()
                        .newCall(MessagingServiceGrpc.getTelemetryMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<TelemetryCommand>() {
                    @Override
                    public void onMessage(TelemetryCommand command) {
                        String topic =
                                command.getRecoverOrphanedTransactionCommand()
                                        .getMessage()
                                        .getTopic()
                                        .getName();
                        checks.computeIfPresent(
                                "grpc mixture " + topic, (name, count) -> count + 1);
                    }
                },
                headers("mixture"));
        call.request(Integer.MAX_VALUE);
        TelemetryCommand.Builder command = TelemetryCommand.newBuilder();
        command.getSettingsBuilder()
                .setClientType(ClientType.PRODUCER)
                .getPublishingBuilder()
                .addTopicsBuilder()
                .setName("transactional");
        call.sendMessage(command.build());
    }

    /** Waits until the entitled producers have had three checks, which go to members in turns. */
    private void reportTransactionChecks() throws InterruptedException {
        for (int seconds = 0; seconds < 90 && awaitsChecks(); seconds++) {
            Thread.sleep(1000);
        }
        checks.forEach((name, count) ->
                System.out.println("check " + name + (count > 0 ? " allowed" : " denied")));
    }

    private boolean awaitsChecks() {
        return checks.entrySet().stream()
                .anyMatch(it -> it.getKey().endsWith("mixture transactional") && it.getValue() < 3);
    }

    private void sendRemotingRequests(String server, String address) throws Exception {
        RemotingCommand commit = request(RequestCode.END_TRANSACTION, Target.OWN);
        commit.addExtField("commitLogOffset", Long.toString(misdirectedMessage));
        report(server, address, "with-rules", "MISDIRECTED", commit);
        for (String user : USERS) {
            commit = request(RequestCode.END_TRANSACTION, Target.OWN);
            commit.addExtField("topic", "RMQ_SYS_TRANS_HALF_TOPIC");
            commit.addExtField("commitLogOffset", Long.toString(halfMessage));
            report(server, address, user, "CHECK_RESPONSE", commit);
        }
        RemotingCommand retry = request(RequestCode.CONSUMER_SEND_MSG_BACK, Target.OWN);
        retry.addExtField("offset", Long.toString(ownMessage + BODY_OFFSET));
        report(server, address, "with-rules", "IMITATION", retry);
        retry = request(RequestCode.CONSUMER_SEND_MSG_BACK, Target.OTHER_TOPIC);
        retry.addExtField("rmqUser", "admin");
        report(server, address, "with-rules", "AS_ADMIN", retry);
        for (int code : codes) {
            for (String user : USERS) {
                for (Target target : Target.values()) {
                    report(server, address, user, target.name(), request(code, target));
                }
            }
            if (HAS_MONITOR) {
                report(server, address, "monitor", "OWN", request(code, Target.OWN));
            }
        }
        for (int code : codes) {
            report(server, address, "admin", "OWN", request(code, Target.OWN));
        }
    }

    private RemotingCommand request(int code, Target target) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.setVersion(MQVersion.CURRENT_VERSION);
        defaults.forEach(request::addExtField);
        String offset = Long.toString(target.topic.equals("orders") ? ownMessage : otherMessage);
        request.addExtField("offset", offset);
        request.addExtField("commitLogOffset", offset);
        if (target != Target.NOTHING) {
            for (String name : "topic b parentTopic".split(" ")) {
                request.addExtField(name, target.topic);
            }
            for (String name :
                    "group groupName consumerGroup srcGroup destGroup compareGroup".split(" ")) {
                request.addExtField(name, target.group);
            }
        }
        String body =
                target == Target.NOTHING
                        ? "{'clientID':'matrix','producerDataSet':[{'groupName':'0'}]}"
                        : REMOTING_BODY;
        request.setBody(target.fill(body).getBytes(StandardCharsets.UTF_8));
        return request;
    }

    private RemotingCommand send(String address, String user, RemotingCommand request)
            throws Exception {
        if (!user.equals("anonymous")) {
            new AclClientRPCHook(new SessionCredentials(user, password(user)))
                    .doBeforeRequest(address, request);
        }
        try {
            return client.invokeSync(address, request, TIMEOUT_MS);
        } catch (RemotingSendRequestException e) {
            // An earlier request can make the server close the connection.
            return client.invokeSync(address, request, TIMEOUT_MS);
        }
    }

    private void report(
            String server, String address, String user, String target, RemotingCommand request)
            throws Exception {
        String verdict;
        try {
            RemotingCommand response = send(address, user, request);
            byte[] body = response.getBody() == null ? new byte[0] : response.getBody();
            verdict =
                    response.getCode() == ResponseCode.REQUEST_CODE_NOT_SUPPORTED
                            ? "unsupported"
                            : verdict(
                                    String.valueOf(response.getRemark()),
                                    response + new String(body, StandardCharsets.UTF_8));
        } catch (RemotingTimeoutException e) {
            // A server always responds to a request that it denies.
            verdict = "allowed";
        }
        System.out.println(String.join(" ", server, user, target, "" + request.getCode(), verdict));
    }

    private void sendGrpcRequests(String address) throws Exception {
        ManagedChannel channel = ManagedChannelBuilder.forTarget(address).usePlaintext().build();
        for (long offset : new long[] {ownMessage, otherMessage}) {
            String receipt =
                    System.currentTimeMillis() + " 60000 0 0 rocketmq-broker 0 0 " + offset;
            call(
                    channel,
                    MessagingServiceGrpc.getForwardMessageToDeadLetterQueueMethod(),
                    headers("with-rules"),
                    Target.OWN.fill(
                            "{'receiptHandle':'0 " + receipt + "'," + GRPC_BODY.substring(1)),
                    offset == ownMessage ? "with-rules OWN_MESSAGE" : "with-rules OTHER_MESSAGE");
        }
        for (MethodDescriptor<?, ?> method :
                MessagingServiceGrpc.getServiceDescriptor().getMethods()) {
            for (String user : USERS) {
                for (Target target : Target.values()) {
                    call(
                            channel,
                            method,
                            headers(user),
                            target.fill(GRPC_BODY),
                            user + " " + target);
                }
            }
            if (HAS_MONITOR) {
                call(
                        channel,
                        method,
                        headers("monitor"),
                        Target.OWN.fill(GRPC_BODY),
                        "monitor OWN");
            }
            Metadata claim = headers("no-rules");
            put(claim, "x-mq-authorization-ak", "admin");
            call(channel, method, claim, Target.OWN.fill(GRPC_BODY), "no-rules AS_ADMIN");
            call(channel, method, headers("admin"), Target.OWN.fill(GRPC_BODY), "admin OWN");
        }
    }

    private Metadata headers(String user) throws Exception {
        String time = "20260101T000000Z";
        Metadata headers = new Metadata();
        put(headers, "x-mq-client-id", "matrix-" + System.nanoTime());
        put(headers, "x-mq-language", "JAVA");
        put(headers, "x-mq-date-time", time);
        if (!user.equals("anonymous")) {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(
                    new SecretKeySpec(password(user).getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
            String signature =
                    UtilAll.bytes2string(mac.doFinal(time.getBytes(StandardCharsets.UTF_8)));
            put(
                    headers,
                    "authorization",
                    "MQv2-HMAC-SHA1 Credential=" + user + ", Signature=" + signature);
        }
        return headers;
    }

    private static void put(Metadata headers, String name, String value) {
        headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
    }

    private <Q, A> void call(
            ManagedChannel channel,
            MethodDescriptor<Q, A> method,
            Metadata headers,
            String body,
            String label)
            throws Exception {
        MethodDescriptor.PrototypeMarshaller<Q> marshaller =
                (MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller();
        Message.Builder request = ((Message) marshaller.getMessagePrototype()).newBuilderForType();
        JsonFormat.parser().ignoringUnknownFields().merge(body, request);
        CompletableFuture<String> response = new CompletableFuture<>();
        ClientCall<Q, A> call =
                channel.newCall(
                        method,
                        CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_MS, TimeUnit.MILLISECONDS));
        call.start(
                new ClientCall.Listener<A>() {
                    @Override
                    public void onMessage(A message) {
                        response.complete(message.toString());
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        response.complete(status.toString());
                    }
                },
                headers);
        call.request(1);
        call.sendMessage(marshaller.getMessageClass().cast(request.build()));
        if (method.getType().clientSendsOneMessage()) {
            call.halfClose();
        }
        String text = response.get();
        call.cancel("done", null);
        String verdict = text.contains("UNIMPLEMENTED") ? "unsupported" : verdict(text, text);
        System.out.println(String.join(" ", "grpc", label, method.getBareMethodName(), verdict));
    }

    private String verdict(String error, String wholeResponse) {
        // The broker's config escapes some characters with backslashes.
        String text = wholeResponse.replace("\\", "");
        if (text.contains(adminPassword) || text.contains(userPassword)) {
            return "password";
        }
        return DENIAL.matcher(error).find() ? "denied" : "allowed";
    }

    private String password(String user) {
        return user.equals("admin") ? adminPassword : userPassword;
    }
}
