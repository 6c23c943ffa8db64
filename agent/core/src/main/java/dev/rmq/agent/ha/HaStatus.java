package dev.rmq.agent.ha;

import dev.rmq.agent.json.Json;

/** A broker's own view of its replication. */
final class HaStatus {
    final long requestedAt;
    final long receivedAt;
    final boolean isMaster;

    /** On a replica: the HA address of its master, or empty. */
    final String masterHaAddress;

    /** The end of the commit log, or -1 if it is unknown. */
    final long maxOffset;

    /** On a replica: true if it read from the master in the last full second. */
    final boolean isReceiving;

    /** On a replica: the age of its last read or connection attempt, by the wall clock. */
    final long lastReadAge;

    /** On a master: the size of its SyncStateSet, without itself. */
    final long inSyncReplicas;

    private final Json connections;

    private HaStatus(Call call, Json body) {
        requestedAt = call.sentAt;
        receivedAt = call.receivedAt;
        isMaster = body.get("master").isTrue();
        Json client = body.get("haClientRuntimeInfo");
        masterHaAddress = client.get("masterAddr").text("");
        maxOffset =
                (isMaster ? body.get("masterCommitLogMaxOffset") : client.get("maxOffset"))
                        .number(-1);
        isReceiving = client.get("transferredByteInSecond").number(-1) != 0;
        lastReadAge = call.response.wallClock - client.get("lastReadTimestamp").number(0);
        inSyncReplicas = body.get("inSyncSlaveNums").number(-1);
        connections = body.get("haConnectionInfo");
    }

    /** Returns null unless the call returned a status. A broker without a role returns an error. */
    static HaStatus of(Call call) {
        if (call == null) {
            return null;
        }
        Json body = call.response.json();
        return body.get("master").isPresent() ? new HaStatus(call, body) : null;
    }

    int countConnections() {
        return connections.items().size();
    }

    boolean hasConnections() {
        return !connections.items().isEmpty();
    }

    /** Returns true if a replica is connected from this IP address, in Java's notation. */
    boolean hasConnectionFrom(String ip) {
        for (Json connection : connections.items()) {
            String address = connection.get("addr").text("").replace("[", "").replace("]", "");
            if (address.startsWith(ip + ":")) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if every in-sync replica has confirmed the whole commit log. */
    boolean isFullyReplicated() {
        int complete = 0;
        for (Json connection : connections.items()) {
            if (connection.get("inSync").isTrue()) {
                if (connection.get("diff").number(1) > 0) {
                    return false;
                }
                complete++;
            }
        }
        return isMaster && complete > 0 && complete >= inSyncReplicas;
    }
}
