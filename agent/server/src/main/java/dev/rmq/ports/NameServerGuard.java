package dev.rmq.ports;

import dev.rmq.agent.LockoutGuard;
import dev.rmq.agent.Pod;
import dev.rmq.agent.remoting.Client;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;
import dev.rmq.install.RequestHook;
import dev.rmq.install.Since;

import org.apache.rocketmq.namesrv.NamesrvController;
import org.apache.rocketmq.namesrv.NamesrvStartup;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Lets anyone read a name server's routes, and only members and guests change them. */
@Since("5.3.0")
public final class NameServerGuard implements RequestHook {
    /** The field by which a closed name server marks its list of brokers. */
    private static final String CLOSED = "rmqClosed";

    private static final int TIMEOUT_MS = 5000;

    private static final List<Integer> READS =
            Arrays.asList(
                    RequestCode.GET_KV_CONFIG,
                    RequestCode.GET_KVLIST_BY_NAMESPACE,
                    RequestCode.GET_ROUTEINFO_BY_TOPIC,
                    RequestCode.GET_BROKER_CLUSTER_INFO,
                    RequestCode.GET_BROKER_MEMBER_GROUP,
                    RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER,
                    RequestCode.GET_TOPICS_BY_CLUSTER,
                    RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS,
                    RequestCode.GET_UNIT_TOPIC_LIST,
                    RequestCode.GET_HAS_UNIT_SUB_TOPIC_LIST,
                    RequestCode.GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST);

    private NameServerGuard() {}

    /** Closes the port before it listens. Exits if that would drop another cluster's routes. */
    static void install(NamesrvController nameServer) throws GeneralSecurityException {
        RemotingServer server = nameServer.getRemotingServer();
        String port = NamesrvStartup.getProperties().getProperty("listenPort");
        String members = System.getProperty(LockoutGuard.MEMBERS);
        String guests = System.getProperty("rmq.guests");
        if (guests == null) {
            exitIfShared(System.getProperty("rmq.nameServers"), port);
        }
        String names = guests == null ? members : members + "," + guests;
        RequestGuard.install(server, names, READS::contains);
        server.registerRPCHook(new NameServerGuard());
    }

    /** Asks the name servers that are still open, as they are in the first rollout. */
    private static void exitIfShared(String service, String port) throws GeneralSecurityException {
        InetAddress[] peers;
        try {
            peers = InetAddress.getAllByName(service);
        } catch (UnknownHostException noPeers) {
            return;
        }
        Client client = new Client(Boolean.getBoolean("tls.enable"), null);
        for (InetAddress peer : peers) {
            Request request = new Request(RequestCode.GET_BROKER_CLUSTER_INFO);
            Response list = client.call(peer.getHostAddress() + ":" + port, request, TIMEOUT_MS);
            if (!list.isSuccess() || list.fields.get(CLOSED).text(null) != null) {
                continue;
            }
            Set<String> clusters = list.json().get("clusterAddrTable").members().keySet();
            if (!Collections.singleton(System.getProperty("rmq.cluster")).containsAll(clusters)) {
                Pod.exit(
                        "rmq-agent: the clusters "
                                + clusters
                                + " use these name servers. With ACL, name servers reject the"
                                + " brokers of other clusters. List them in namesrv.guests: see"
                                + " docs/clients.md");
            }
        }
    }

    @Override
    public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {
        if (request.getCode() == RequestCode.GET_BROKER_CLUSTER_INFO && response != null) {
            response.addExtField(CLOSED, "true");
        }
    }
}
