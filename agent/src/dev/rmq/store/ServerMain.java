package dev.rmq.store;

import dev.rmq.access.Members;
import dev.rmq.access.NameServerGuard;
import dev.rmq.access.RequestGuard;
import dev.rmq.agent.ha.Requests;
import dev.rmq.agent.remoting.RequestCode;

import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

import java.lang.reflect.InvocationTargetException;
import java.security.GeneralSecurityException;
import java.util.Properties;

/**
 * Starts a name server or a controller. With ACL, it closes their ports. A name server also rejects
 * the KV config which it would lose with its Pod.
 *
 * <p>RocketMQ's main classes offer no way to add a hook before the port opens, so this class takes
 * their steps. Their jars are not on the compiler's class path.
 */
public final class ServerMain implements RPCHook {
    private ServerMain() {}

    /** Takes RocketMQ's main class and its arguments. Exits as that class does if it fails. */
    public static void run(Class<?> startup, String[] args) {
        try {
            if (startup.getSimpleName().equals("NamesrvStartup")) {
                startNameServer(startup, args);
            } else {
                startController(
                        startup.getMethod("createControllerManager", String[].class)
                                .invoke(null, (Object) args));
            }
        } catch (ReflectiveOperationException
                | GeneralSecurityException
                | LinkageError
                | RuntimeException e) {
            (e instanceof InvocationTargetException ? e.getCause() : e).printStackTrace();
            System.exit(-1);
        }
    }

    private static void startNameServer(Class<?> startup, String[] args)
            throws ReflectiveOperationException, GeneralSecurityException {
        Object nameServer;
        if (BrokerParts.isVersion5()) {
            startup.getMethod("parseCommandlineAndConfigFile", String[].class)
                    .invoke(null, (Object) args);
            nameServer = startup.getMethod("createNamesrvController").invoke(null);
        } else {
            nameServer =
                    startup.getMethod("createNamesrvController", String[].class)
                            .invoke(null, (Object) args);
        }
        initialize(nameServer);

        Properties settings = (Properties) startup.getMethod("getProperties").invoke(null);
        RemotingServer port = (RemotingServer) call(nameServer, "getRemotingServer");
        if (!settings.containsKey("kvConfigPath")) {
            port.registerRPCHook(new ServerMain());
        }
        if (Members.areListed()) {
            NameServerGuard.install(port, settings.getProperty("listenPort"));
        }
        start(nameServer, "Name");
        if (Boolean.parseBoolean(settings.getProperty("enableControllerInNamesrv"))) {
            startController(startup.getMethod("createControllerManager").invoke(null));
        }
    }

    private static void startController(Object manager) throws ReflectiveOperationException {
        initialize(manager);
        if (Members.areListed()) {
            Object controller = call(manager, "getController");
            RequestGuard.install((RemotingServer) call(controller, "getRemotingServer"));
        }
        start(manager, "Controller");
    }

    private static void initialize(Object server) throws ReflectiveOperationException {
        if (!(Boolean) call(server, "initialize")) {
            System.exit(-3);
        }
    }

    private static void start(Object server, String kind) throws ReflectiveOperationException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(server)));
        call(server, "start");
        System.out.println("The " + kind + " Server boot success.");
    }

    private static Object call(Object target, String name) throws ReflectiveOperationException {
        return target.getClass().getMethod(name).invoke(target);
    }

    private static void shutDown(Object server) {
        try {
            call(server, "shutdown");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        if (request.getCode() == RequestCode.PUT_KV_CONFIG
                && !Requests.isAgentNamespace(request.getExtFields().get("namespace"))) {
            throw new IllegalStateException(
                    "This name server has no volume, so a restart would erase its KV config."
                            + " Set namesrv.persistence.enabled: true");
        }
    }

    @Override
    public void doAfterResponse(
            String address, RemotingCommand request, RemotingCommand response) {}
}
