package dev.rmq.agent.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** The configuration of a broker group, as one of its Pods sees it. */
public final class Group {
    public final String cluster;
    public final String name;
    public final Member self;

    /** All brokers of the group, including this one. */
    public final List<Member> members;

    public final List<String> nameServers;

    /** Empty in {@code mode: replicated}. */
    public final List<String> controllers;

    /** The loopback address of this Pod's broker. */
    public final String local;

    final int minInSyncReplicas;

    /** How long a send waits for replicas before it fails. */
    final int slaveTimeoutMillis;

    /** The longest interval between two packets from an idle master. */
    final int haHeartbeatMillis;

    /** With ACL, brokers reject the controllers' notifications, which are not signed. */
    final boolean hasAcl;

    /** False if brokers reject the config change that fences them. */
    final boolean canFence;

    /** Creates a group from this Pod's broker.conf. */
    public Group(String pod, Properties config, List<Member> members) {
        this.members = members;
        self = member(pod, config);
        cluster = config.getProperty("brokerClusterName");
        name = config.getProperty("brokerName");
        nameServers = addresses(config, "namesrvAddr");
        controllers = addresses(config, "controllerAddr");
        local = "127.0.0.1:" + self.port;
        minInSyncReplicas = number(config, "minInSyncReplicas", 1);
        slaveTimeoutMillis = number(config, "slaveTimeout", 3000);
        haHeartbeatMillis = number(config, "haSendHeartbeatInterval", 5000);
        hasAcl = Boolean.parseBoolean(config.getProperty("authenticationEnabled"));
        canFence =
                !(";" + config.getProperty("configBlackList", "").trim() + ";")
                        .contains(";minInSyncReplicas;");
    }

    /** Returns the member that a broker.conf describes. */
    public static Member member(String pod, Properties config) {
        return new Member(
                pod,
                config.getProperty("brokerIP1"),
                config.getProperty("brokerIP2"),
                number(config, "listenPort", 10911),
                number(config, "haListenPort", 10912));
    }

    /** Like RocketMQ, falls back to the default if the value is not a number. */
    static int number(Properties config, String key, int fallback) {
        try {
            return Integer.parseInt(config.getProperty(key, "").trim());
        } catch (NumberFormatException e) {
            return fallback;
        }
    }

    private static List<String> addresses(Properties config, String key) {
        List<String> addresses = new ArrayList<>();
        for (String address : config.getProperty(key, "").split(";")) {
            if (!address.trim().isEmpty()) {
                addresses.add(address.trim());
            }
        }
        return addresses;
    }

    /** Returns the other brokers of the group. */
    public List<Member> peers() {
        List<Member> peers = new ArrayList<>(members);
        peers.removeIf(member -> isSelf(member.advertised));
        return peers;
    }

    /** Returns the member with this advertised address, or null. */
    Member find(String advertised) {
        for (Member member : members) {
            if (member.advertised.equals(advertised)) {
                return member;
            }
        }
        return null;
    }

    boolean isSelf(String advertised) {
        return self.advertised.equals(advertised);
    }

    /** Returns where to send requests for a member. Loopback does not depend on DNS. */
    String addressOf(Member member) {
        return isSelf(member.advertised) ? local : member.address;
    }

    /** Returns the Pod's name for the log, or the address of a broker that is not a member. */
    public String podOf(String advertised) {
        Member member = find(advertised);
        return member == null ? advertised : member.pod;
    }

    String podsOf(Iterable<String> advertised) {
        List<String> pods = new ArrayList<>();
        for (String address : advertised) {
            pods.add(podOf(address));
        }
        return String.join(", ", pods);
    }
}
