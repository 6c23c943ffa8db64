package dev.rmq.store;

import dev.rmq.agent.ha.Requests;
import dev.rmq.agent.remoting.RequestCode;

import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

import java.lang.reflect.InvocationTargetException;
import java.util.Properties;

/**
 * Starts a name server that rejects the KV config which it would lose with its Pod.
 *
 * <p>RocketMQ's main class offers no way to add a hook before the port opens, so this class takes
 * its steps. The name server's jar is not on the compiler's class path.
 */
public final class NameServer implements RPCHook {
    private NameServer() {}

    /** Takes RocketMQ's main class and its arguments. Exits as that class does if it fails. */
    public static void run(Class<?> startup, String[] args) throws ReflectiveOperationException {
        try {
            start(startup, args);
        } catch (InvocationTargetException e) {
            e.getCause().printStackTrace();
            System.exit(-1);
        }
    }

    private static void start(Class<?> startup, String[] args) throws ReflectiveOperationException {
        Object controller;
        boolean isVersion5 = BrokerParts.isVersion5();
        if (isVersion5) {
            startup.getMethod("parseCommandlineAndConfigFile", String[].class)
                    .invoke(null, (Object) args);
            controller = startup.getMethod("createNamesrvController").invoke(null);
        } else {
            controller =
                    startup.getMethod("createNamesrvController", String[].class)
                            .invoke(null, (Object) args);
        }
        if (!(Boolean) call(controller, "initialize")) {
            System.exit(-3);
        }

        Properties settings = (Properties) startup.getMethod("getProperties").invoke(null);
        if (!settings.containsKey("kvConfigPath")) {
            ((RemotingServer) call(controller, "getRemotingServer"))
                    .registerRPCHook(new NameServer());
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(controller)));
        call(controller, "start");
        System.out.println("The Name Server boot success.");
        if (isVersion5) {
            startup.getMethod("controllerManagerMain").invoke(null);
        }
    }

    private static Object call(Object target, String name) throws ReflectiveOperationException {
        return target.getClass().getMethod(name).invoke(target);
    }

    private static void shutDown(Object controller) {
        try {
            call(controller, "shutdown");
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
