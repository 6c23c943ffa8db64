package dev.rmq.agent.status;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name servers, TLS mode and ACL user, as the environment of a Pod provides them. */
final class Settings {
    private static final String[] NAME_SERVER_VARIABLES = {
        "RMQ_NAMESRV", "NAMESRV_ADDR", "ROCKETMQ_CONFIG_NAMESRVADDR", "ROCKETMQ_CONFIG_NAMESRVADDRS"
    };

    final Set<String> nameServers;
    final boolean usesTls;

    /** The access key and the secret key, or empty. */
    final List<String> credentials;

    /** The number of brokers that each broker group should have, or empty. */
    final Map<String, Integer> expectedGroups = new TreeMap<>();

    /** False if an entry in the list of expected broker groups is not NAME=BROKERS. */
    final boolean hasValidGroups;

    private final Map<String, String> environment;
    private final Path root;

    /** Reads the settings. Absolute paths are resolved below {@code root}. */
    Settings(Map<String, String> environment, Path root) {
        this.environment = environment;
        this.root = root;
        nameServers = addresses(findNameServers(), 9876);
        usesTls = findTls();
        credentials = findCredentials();
        hasValidGroups = readExpectedGroups();
    }

    /** Returns true for a cluster that only shares the name servers with the toolbox's cluster. */
    boolean isOtherCluster(String cluster) {
        String own = variable("RMQ_OWN_CLUSTER");
        return !own.isEmpty() && variable("RMQ_NAMESRV").isEmpty() && !own.equals(cluster);
    }

    /** Returns the remoting addresses of the proxies, or of their Service. */
    Set<String> proxies() {
        return addresses(ownOrToolbox("PROXIES"), 8080);
    }

    /** The toolbox's lists do not describe the cluster behind other name servers. */
    private String ownOrToolbox(String name) {
        boolean isOwn = !variable("RMQ_" + name).isEmpty() || !variable("RMQ_NAMESRV").isEmpty();
        return variable((isOwn ? "RMQ_" : "RMQ_TOOLBOX_") + name);
    }

    private static Set<String> addresses(String list, int port) {
        Set<String> addresses = new LinkedHashSet<>();
        for (String address : list.split("[\\s;,]+")) {
            if (!address.isEmpty()) {
                addresses.add(address.matches(".*:\\d+") ? address : address + ":" + port);
            }
        }
        return addresses;
    }

    private boolean readExpectedGroups() {
        for (String entry : ownOrToolbox("BROKER_GROUPS").split("[\\s;,]+")) {
            if (entry.matches("[^=]+=[1-9]\\d{0,3}")) {
                String[] parts = entry.split("=");
                expectedGroups.put(parts[0], Integer.valueOf(parts[1]));
            } else if (!entry.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private String findNameServers() {
        for (String name : NAME_SERVER_VARIABLES) {
            if (!variable(name).trim().isEmpty()) {
                return variable(name);
            }
        }
        String option =
                find("-Drocketmq\\.(?:config\\.namesrvAddr|namesrv\\.addr)=(\\S+)", jvmOptions());
        String configs =
                read("/etc/rocketmq/" + variable("POD_NAME") + ".conf")
                        + "\n"
                        + readConf("broker.conf");
        return option.isEmpty() ? find("(?m)^ *namesrvAddr *= *(\\S+)", configs) : option;
    }

    private boolean findTls() {
        if (!variable("RMQ_TLS").isEmpty()) {
            return variable("RMQ_TLS").equals("true");
        }
        // The servers of a joined cluster may not support TLS.
        return variable("TLS").equals("required")
                || variable("JOINED").isEmpty() && jvmOptions().contains("-Dtls.enable=true");
    }

    private List<String> findCredentials() {
        String tools = readConf("tools.yml");
        String[][] sources = {
            {variable("RMQ_ACCESS_KEY"), variable("RMQ_SECRET_KEY")},
            read("/run/rocketmq/account").split("\n"),
            {yamlValue("accessKey", tools), yamlValue("secretKey", tools)}
        };
        for (String[] pair : sources) {
            if (pair.length == 2 && !pair[0].isEmpty() && !pair[1].isEmpty()) {
                return Arrays.asList(pair);
            }
        }
        return Collections.emptyList();
    }

    private static String yamlValue(String key, String yaml) {
        return find("(?m)^ *" + key + ": *(\"[^\"]*\"|'[^']*'|\\S+)", yaml)
                .replaceAll("^([\"'])(.*)\\1$", "$2");
    }

    /** collect.sh moves the options that are meant for RocketMQ's JVMs into this variable. */
    private String jvmOptions() {
        return variable("RMQ_JVM_OPTIONS");
    }

    /** Without ROCKETMQ_HOME, the working directory is its bin directory, as in official images. */
    private String readConf(String name) {
        String home = variable("ROCKETMQ_HOME");
        return read((home.isEmpty() ? variable("PWD") + "/.." : home) + "/conf/" + name);
    }

    private String read(String path) {
        try {
            Path file =
                    path.startsWith("/")
                            ? root.resolve(path.replaceAll("^/+", ""))
                            : Paths.get(path);
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException absent) {
            return "";
        }
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        return matcher.find() ? matcher.group(1) : "";
    }
}
