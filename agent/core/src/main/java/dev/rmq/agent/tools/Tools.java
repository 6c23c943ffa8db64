package dev.rmq.agent.tools;

import dev.rmq.agent.Pod;
import dev.rmq.agent.remoting.Client;

import java.io.IOException;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The entry point of the commands other than the coordinator. */
public final class Tools {
    static final int SUCCESS = 0;
    static final int FAILURE = 1;
    static final int USAGE = 2;

    private Tools() {}

    /** Runs a command, and returns the exit code. */
    public static int run(String command, List<String> arguments) {
        Client client;
        try {
            client = Client.forPod();
        } catch (IOException | GeneralSecurityException e) {
            System.err.println("Cannot create the RocketMQ client: " + e);
            return FAILURE;
        }
        return run(
                command,
                arguments,
                new Context(
                        command.equals("acl-sync") ? client.withoutFallback() : client,
                        System.getenv(),
                        System.out,
                        System.err,
                        System::nanoTime,
                        LockSupport::parkNanos));
    }

    static int run(String command, List<String> arguments, Context context) {
        try {
            switch (command) {
                case "topics":
                case "topic-sync":
                    return new Topics(context, command.equals("topic-sync")).run(arguments);
                case "join":
                    return Join.run(context, Paths.get("/etc/rocketmq"));
                case "broker-groups":
                    return new BrokerGroups(context).run(arguments);
                case "acl-sync":
                    return new AclSync(
                                    context,
                                    Paths.get("/etc/acl-sync/users"),
                                    Paths.get("/run/passwords"))
                            .run(Paths.get("/tmp/rmq-acl-sync"));
                case "secrets":
                    return new Secrets(context, new KubernetesApi(context), Secrets::administrator)
                            .run(arguments);
                case "release":
                    return Release.run(context, new Pod("").config(), arguments);
                case "inspect":
                case "rebuild":
                    Pod pod = new Pod("");
                    BrokerStore store = new BrokerStore(pod.config());
                    if (command.equals("rebuild")) {
                        new Rebuild(context, pod.group(), store).run();
                        return SUCCESS;
                    }
                    VolumeCheck check = new VolumeCheck(context, pod.group(), store);
                    context.out.println(
                            arguments.isEmpty()
                                    ? check.summary()
                                    : check.require(String.join(" ", arguments)));
                    return SUCCESS;
                default:
                    context.err.println("Unknown command: " + command);
                    return USAGE;
            }
        } catch (Failure failure) {
            context.err.println(failure.getMessage());
            return FAILURE;
        } catch (IOException e) {
            context.err.println("Cannot access the broker's store or config: " + e);
            return FAILURE;
        }
    }
}
