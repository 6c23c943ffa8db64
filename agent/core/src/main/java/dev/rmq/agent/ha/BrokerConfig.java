package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

/**
 * The run-time settings of a broker that fencing changes.
 *
 * <p>A broker is fenced by a {@code minInSyncReplicas} that its group cannot reach: it then rejects
 * sends. Each fence has a value of its own, so its author can check that it was never lifted.
 */
final class BrokerConfig {
    private static final int LOWEST_FENCE = 1000;
    private static final int FENCES = 1_000_000;

    final int minInSyncReplicas;
    private final String brokerIp2;
    private final String permission;

    private BrokerConfig(Response response) {
        minInSyncReplicas = Integer.parseInt(response.property("minInSyncReplicas"));
        brokerIp2 = response.property("brokerIP2");
        permission = String.valueOf(Integer.parseInt(response.property("brokerPermission")));
    }

    /** Returns null unless the call returned a broker's configuration. */
    static BrokerConfig of(Call call) {
        try {
            return call != null && call.isSuccess() ? new BrokerConfig(call.response) : null;
        } catch (NumberFormatException missing) {
            return null;
        }
    }

    static int newFence(StateMachine machine) {
        return LOWEST_FENCE + (int) (machine.newToken() % FENCES);
    }

    /** Released coordinators fence with the value 9. */
    boolean isFenced(Group group) {
        return minInSyncReplicas > group.members.size()
                && minInSyncReplicas != group.minInSyncReplicas;
    }

    static Request fence(int value) {
        return new Request(RequestCode.UPDATE_BROKER_CONFIG, "minInSyncReplicas=" + value);
    }

    /**
     * Sets {@code minInSyncReplicas}, and the host from which the name servers tell replicas to
     * replicate.
     */
    Request update(int replicas, String haHost, String moreLines) {
        String lines = "minInSyncReplicas=" + replicas + "\n" + moreLines;
        if (!haHost.equals(brokerIp2)) {
            // Writing brokerPermission, even unchanged, makes the broker register again at once.
            lines += "brokerIP2=" + haHost + "\nbrokerPermission=" + permission;
        }
        return new Request(RequestCode.UPDATE_BROKER_CONFIG, lines);
    }
}
