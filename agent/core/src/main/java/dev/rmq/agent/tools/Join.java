package dev.rmq.agent.tools;

import dev.rmq.agent.Pod;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;

/**
 * Stops a broker from registering with another cluster's name servers under a name that is in use.
 *
 * <p>JOINED lists the other cluster's name servers, and NAMESRV_ADDR this cluster's. Without
 * JOINED, the two clusters share their name servers.
 */
final class Join {
    private Join() {}

    /** {@code directory} holds one configuration file for each Pod of the broker group. */
    static int run(Context context, Path directory) {
        boolean isShared = context.addresses("JOINED").isEmpty();
        List<String> servers = context.addresses(isShared ? "NAMESRV_ADDR" : "JOINED");
        String name;
        String namespace;
        Set<String> conflicts;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.conf")) {
            Properties self = Pod.read(directory.resolve(context.variable("POD_NAME") + ".conf"));
            name = self.getProperty("brokerName", "");
            namespace = namespaceOf(self.getProperty("brokerIP2", ""));
            Registry joined = new Registry(context, servers, "");
            // The old cluster may already be shut down, which must not block a restart.
            for (String failure : joined.failures) {
                context.err.println("Skipping the brokerName check on one name server: " + failure);
            }
            conflicts = joined.addresses(name);
            for (Path file : files) {
                Properties config = Pod.read(file);
                conflicts.remove(
                        config.getProperty("brokerIP1") + ":" + config.getProperty("listenPort"));
            }
        } catch (IOException e) {
            throw new Failure("Cannot read the broker configuration: " + e);
        }
        if (conflicts.isEmpty()) {
            return Tools.SUCCESS;
        }
        // This cluster's name servers also list the former addresses of this group's brokers.
        Registry own = new Registry(context, context.addresses("NAMESRV_ADDR"));
        for (String address : own.addresses(name)) {
            // The same values in another Kubernetes namespace give the same cluster name.
            if (!isShared
                    || namespaceOf(address).isEmpty()
                    || namespaceOf(address).equals(namespace)) {
                conflicts.remove(address);
            }
        }
        if (conflicts.isEmpty()) {
            return Tools.SUCCESS;
        }
        context.out.printf(
                "The cluster at %s already has a broker named %s: %s. Brokers with the same name"
                        + " overwrite each other's routes, and sends fail. Use a different release"
                        + " name.%n",
                String.join(", ", servers), name, String.join(", ", conflicts));
        for (String failure : own.failures) {
            context.out.println(
                    "Could not check whether that broker belongs to this release: " + failure);
        }
        return Tools.FAILURE;
    }

    /** Returns the namespace in a Pod's DNS name, or an empty string for any other address. */
    private static String namespaceOf(String address) {
        String[] labels = address.split("\\.");
        return labels.length > 3 && labels[3].equals("svc") ? labels[2] : "";
    }
}
