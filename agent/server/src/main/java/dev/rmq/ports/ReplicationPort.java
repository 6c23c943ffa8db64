package dev.rmq.ports;

import dev.rmq.agent.LockoutGuard;

import org.apache.rocketmq.store.ha.DefaultHAService;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;

import java.net.InetAddress;
import java.util.function.Consumer;

/** Admits only the brokers of the own group to the replication port, which has no ACL. */
public final class ReplicationPort {
    private static final Members MEMBERS =
            LockoutGuard.closesPorts()
                    ? Members.watch(System.getProperty(LockoutGuard.MEMBERS))
                    : null;
    private static final Denials DENIALS = new Denials();

    private ReplicationPort() {}

    /** Also initializes this class, so that the first replica is not denied. */
    static void reportTo(Consumer<String> listener) {
        DENIALS.listener = listener;
    }

    /** Closes a stranger's connection. RocketMQ starts its threads later, and they release it. */
    private static boolean admit(HAConnection connection) {
        InetAddress source = connection.getSocketChannel().socket().getInetAddress();
        if (MEMBERS == null || MEMBERS.contains(source)) {
            return true;
        }
        DENIALS.log("replication", source);

        connection.close();
        return false;
    }

    /** The replication of a broker with a fixed role. */
    public static final class Fixed extends DefaultHAService {
        @Override
        public void addConnection(HAConnection connection) {
            if (admit(connection)) {
                super.addConnection(connection);
            }
        }
    }

    /** The replication of a broker in controller mode. */
    public static class Elected extends AutoSwitchHAService {
        @Override
        public void addConnection(HAConnection connection) {
            if (admit(connection)) {
                super.addConnection(connection);
            }
        }
    }
}
