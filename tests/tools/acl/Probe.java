import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.PrintWriter;
import java.io.Reader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.rocketmq.acl.common.AclUtils;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Passes signed requests through the ACL checks of a broker, without a network, and records which are allowed.
 *
 * <p>Arguments: a directory with conf/plain_acl.yml, a file of requests, and a file for the allowed ones. Each request is
 * a line `ACCOUNT PASSWORD ACTION RESOURCE`. If the directory has a broker.conf, the checks are those of ACL 2.0. No
 * RocketMQ version has to contain both kinds of checks, so they are loaded by reflection.
 */
public final class Probe {
    /** The handler of a server without a message store. The ACL provider finds the server in this field. */
    private static final class ServerHandler extends ChannelInboundHandlerAdapter {
        final Object this$0 = Proxy.newProxyInstance(Probe.class.getClassLoader(), new Class<?>[] {RemotingServer.class},
            (server, getProcessorPair, arguments) -> getProcessorPair.getReturnType()
                .getConstructor(Object.class, Object.class).newInstance(null, null));
    }
    private static final String PACKAGE = "org.apache.rocketmq.";
    /** Only a label for the requests: nothing connects to it. */
    private static final InetSocketAddress CLIENT = new InetSocketAddress("127.0.0.1", 40000);

    private interface Check {
        void run(RemotingCommand request) throws Exception;

        default void close() throws Exception {
        }
    }

    private Probe() {
    }

    public static void main(String[] args) {
        // RocketMQ starts threads that would keep the JVM alive.
        try {
            probe(Path.of(args[0]), Path.of(args[1]), args[2]);
            Runtime.getRuntime().halt(0);
        } catch (Throwable error) {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static void probe(Path home, Path requests, String output) throws Exception {
        for (String property : new String[] {"rocketmq.home.dir", "user.home", "java.io.tmpdir"}) {
            System.setProperty(property, home.toString());
        }
        Check check = Files.exists(home.resolve("broker.conf")) ? newChecks(home) : oldChecks();
        try (PrintWriter allowed = new PrintWriter(output, "UTF-8")) {
            for (String line : Files.readAllLines(requests)) {
                String[] words = line.split(" ");
                try {
                    check.run(signed(request(words[2], words[3]), words[0], words[1]));
                    allowed.println(line);
                } catch (InvocationTargetException error) {
                    String type = error.getCause().getClass().getSimpleName();
                    if (!type.equals("AclException") && !type.equals("AbortProcessException")) {
                        throw error;
                    }
                }
            }
        }
        check.close();
    }

    private static Check oldChecks() throws Exception {
        Class<?> type = Class.forName(PACKAGE + "acl.plain.PlainAccessValidator");
        Object validator = type.getConstructor().newInstance();
        Method parse = type.getMethod("parse", RemotingCommand.class, String.class);
        Method validate = type.getMethod("validate", parse.getReturnType());
        String address = CLIENT.getHostString() + ":" + CLIENT.getPort();
        return request -> validate.invoke(validator, parse.invoke(validator, request, address));
    }

    private static Check newChecks(Path home) throws Exception {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(home.resolve("broker.conf"))) {
            properties.load(reader);
        }
        properties.setProperty("configName", properties.getProperty("brokerName"));
        properties.setProperty("clusterName", properties.getProperty("brokerClusterName"));
        properties.setProperty("authConfigPath", home.resolve("store").toString());
        Object config = Class.forName(PACKAGE + "auth.config.AuthConfig").getConstructor().newInstance();
        MixAll.properties2Object(properties, config);
        // A broker does this at startup. Without it, administrative requests are not checked.
        Class<?> headers = Class.forName(PACKAGE + "remoting.protocol.RequestHeaderRegistry");
        headers.getMethod("initialize").invoke(headers.getMethod("getInstance").invoke(null));
        Object migrator = create("auth.migration.AuthMigrator", config);
        migrator.getClass().getMethod("migrate").invoke(migrator);
        Object authentication = create("broker.auth.pipeline.AuthenticationPipeline", config);
        Object authorization = create("broker.auth.pipeline.AuthorizationPipeline", config);
        Method execute = Class.forName(PACKAGE + "remoting.pipeline.RequestPipeline")
            .getMethod("execute", ChannelHandlerContext.class, RemotingCommand.class);
        ChannelHandlerContext context = new EmbeddedChannel(new ServerHandler()) {
            @Override
            protected SocketAddress remoteAddress0() {
                return CLIENT;
            }
        }.pipeline().firstContext();
        return new Check() {
            @Override
            public void run(RemotingCommand request) throws Exception {
                execute.invoke(authentication, context, request);
                execute.invoke(authorization, context, request);
            }

            /** An open RocksDB can abort the exiting JVM. */
            @Override
            public void close() throws Exception {
                for (String name : new String[] {"authentication.factory.Authentication", "authorization.factory.Authorization"}) {
                    Object provider = Class.forName(PACKAGE + "auth." + name + "Factory")
                        .getMethod("getMetadataProvider", config.getClass()).invoke(null, config);
                    provider.getClass().getMethod("shutdown").invoke(provider);
                }
            }
        };
    }

    private static Object create(String name, Object config) throws Exception {
        return Class.forName(PACKAGE + name).getConstructor(config.getClass()).newInstance(config);
    }

    /** For `pull`, the resource is `TOPIC/GROUP`. */
    private static RemotingCommand request(String action, String resource) {
        switch (action) {
            case "send":
                return command(310, "a", "producers", "b", resource);
            case "query":
                return command(12, "topic", resource);
            case "retry":
                return command(36, "group", resource, "originTopic", "orders");
            case "pull":
                return command(11, "topic", resource.split("/")[0], "consumerGroup", resource.split("/")[1]);
            case "delete":
                return command(215, "topic", resource);
            case "delete-group":
                return command(207, "groupName", resource);
            case "update-group":
                RemotingCommand update = command(200);
                update.setBody(("{\"groupName\":\"" + resource + "\"}").getBytes(StandardCharsets.UTF_8));
                return update;
            case "update-broker":
                return command(25);
            default:
                throw new IllegalArgumentException(action);
        }
    }

    private static RemotingCommand command(int code, String... fields) {
        RemotingCommand command = RemotingCommand.createRequestCommand(code, null);
        for (int index = 0; index < fields.length; index += 2) {
            command.addExtField(fields[index], fields[index + 1]);
        }
        return command;
    }

    private static RemotingCommand signed(RemotingCommand request, String account, String password) {
        request.addExtField("AccessKey", account);
        byte[] content = AclUtils.combineRequestContent(request, new TreeMap<>(request.getExtFields()));
        request.addExtField("Signature", AclUtils.calSignature(content, password));
        return request;
    }
}
