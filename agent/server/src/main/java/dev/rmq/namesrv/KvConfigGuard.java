package dev.rmq.namesrv;

import dev.rmq.agent.ha.Requests;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.install.RequestHook;

import org.apache.rocketmq.namesrv.NamesrvController;
import org.apache.rocketmq.namesrv.NamesrvStartup;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Rejects the KV config that a name server without a volume would lose with its Pod. */
final class KvConfigGuard implements RequestHook {
    static void install(NamesrvController nameServer) {
        if (!NamesrvStartup.getProperties().containsKey("kvConfigPath")) {
            nameServer.getRemotingServer().registerRPCHook(new KvConfigGuard());
        }
    }

    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        if (request.getCode() == RequestCode.PUT_KV_CONFIG
                && !Requests.isAgentNamespace(request.getExtFields().get("namespace"))) {
            throw new IllegalStateException(
                    "This name server has no volume, so a restart would erase its KV config."
                            + " Set namesrv.persistence.enabled: true");
        }
    }
}
