package dev.rmq.agent.simulation;

/**
 * A replication connection, with the state that AutoSwitchHAConnection keeps on the sending side.
 */
final class HaConnection {
    final Broker source;
    final Broker replica;
    final HaClient client;
    final TcpStream toSource;
    final TcpStream toReplica;
    final boolean isLearner;
    int ackOffset = -1;
    int nextOffset = -1;
    long lastReadAt;
    long lastWriteAt;

    private final int sourceIncarnation;

    HaConnection(Broker source, Broker replica) {
        sourceIncarnation = source.incarnation;
        this.source = source;
        this.replica = replica;
        client = replica.haClient;
        toSource = new TcpStream(replica, source);
        toReplica = new TcpStream(source, replica);
        isLearner = "true".equals(replica.config.get("asyncLearner"));
    }

    /** Returns true if the source has exited, and its kernel can tell the replica. */
    boolean isReset() {
        return source.incarnation != sourceIncarnation && replica.reaches(source);
    }
}
