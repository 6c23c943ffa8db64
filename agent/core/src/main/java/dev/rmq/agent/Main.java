package dev.rmq.agent;

import dev.rmq.agent.tools.Tools;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Security;
import java.util.Arrays;
import java.util.List;

/** The entry point for commands that run in a JVM of their own. */
public final class Main {
    private Main() {}

    /** Runs the command that the first argument names. */
    public static void main(String[] args)
            throws IOException, GeneralSecurityException, InterruptedException {
        JsonLines.install();
        // The JDK sets this to 10 s, which overrides the system property.
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        if (args.length == 0) {
            System.err.println(
                    "usage: rmq-agent.jar watch | topics | topic-sync | join | broker-groups |"
                            + " acl-sync | secrets | inspect | rebuild | release [ARG...]");
            System.exit(2);
        }
        List<String> arguments = Arrays.asList(args).subList(1, args.length);
        if (args[0].equals("watch")) {
            // SIGTERM is this container's normal end.
            Thread loop = Thread.currentThread();
            Runtime.getRuntime()
                    .addShutdownHook(
                            new Thread(() -> Runtime.getRuntime().halt(loop.isAlive() ? 0 : 1)));
            Sidecar.run(arguments);
        } else {
            System.exit(Tools.run(args[0], arguments));
        }
    }
}
