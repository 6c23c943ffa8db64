package dev.rmq.agent;

import dev.rmq.agent.ha.Member;
import dev.rmq.agent.json.Json;
import dev.rmq.agent.json.JsonObject;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;
import dev.rmq.agent.remoting.Transport;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Finds out whether the network translates this Pod's address on the way to the other brokers. With
 * ACL enforced, they would then reject its replication.
 *
 * <p>It registers as a producer, and reads that producer's address. It has no credentials, so only
 * brokers that do not enforce ACL yet respond.
 */
public final class Translation {
    /** The end of every message about a translated address. */
    public static final String ADVICE = "see \"Translated Pod addresses\" in docs/security.md";

    private static final int TIMEOUT_MS = 2000;

    private Translation() {}

    /** Returns why this broker must not enforce ACL, or null. */
    static String find(Transport transport, String pod, List<Member> peers) {
        for (Member peer : peers) {
            String seen = addressSeenBy(transport, pod, peer);
            if (seen != null && isTranslated(seen, peer)) {
                return "rmq-agent: the network translates Pod addresses: "
                        + peer.pod
                        + " sees this broker as "
                        + seen
                        + ". With ACL enforced, the brokers would reject each other's replication."
                        + " Keep the old Pods, and "
                        + ADVICE
                        + ".\n";
            }
        }
        return null;
    }

    private static String addressSeenBy(Transport transport, String pod, Member peer) {
        String group = "rmq-address-check-" + pod;
        Object producers = Collections.singleton(JsonObject.of("groupName", group));
        String body =
                Json.write(JsonObject.of("clientID", group).with("producerDataSet", producers));
        Request heartbeat = new Request(RequestCode.HEART_BEAT, body).unsigned();
        if (!transport.call(peer.address, heartbeat, TIMEOUT_MS).isSuccess()) {
            return null;
        }
        Request list = new Request(RequestCode.GET_PRODUCER_CONNECTION_LIST).unsigned();
        Response producer =
                transport.call(peer.address, list.with("producerGroup", group), TIMEOUT_MS);
        for (Json connection : producer.json().get("connectionSet").items()) {
            return connection.get("clientAddr").text("").replaceAll(":\\d+$", "");
        }
        return null;
    }

    /** A mesh's proxy in the peer's Pod does not count, because the rollout removes it. */
    private static boolean isTranslated(String seen, Member peer) {
        try {
            InetAddress address = InetAddress.getByName(seen);
            return !Pod.hasAddress(address)
                    && !Arrays.asList(InetAddress.getAllByName(peer.host)).contains(address);
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
