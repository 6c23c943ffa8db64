package dev.rmq.agent.ha;

/** One broker of a group. */
public final class Member {
    public final String pod;

    /** The address that clients, name servers and controllers know: brokerIP1 and the port. */
    public final String advertised;

    /** The host name inside the Kubernetes cluster: brokerIP2. */
    public final String host;

    /** The address at which other Pods send requests: brokerIP2 and the port. */
    public final String address;

    public final int port;

    /** Where replicas connect. Before RocketMQ 5.1.1, its port can differ between members. */
    final String haAddress;

    /** Creates a member from the values of its broker.conf. */
    public Member(String pod, String brokerIp1, String brokerIp2, int port, int haPort) {
        this.pod = pod;
        this.advertised = brokerIp1 + ":" + port;
        this.host = brokerIp2;
        this.address = brokerIp2 + ":" + port;
        this.port = port;
        this.haAddress = brokerIp2 + ":" + haPort;
    }
}
