package dev.rmq.ports;

import dev.rmq.install.Internals;
import dev.rmq.install.RequestHook;
import dev.rmq.install.Since;

import io.openmessaging.storage.dledger.DLedgerServer;

import org.apache.rocketmq.controller.ControllerManager;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Closes a controller's port, which carries both Raft and the requests of brokers. */
@Since("5.3.0")
final class ControllerGuard implements RequestHook {
    private final RequestGuard guard;

    private ControllerGuard(RequestGuard guard) {
        this.guard = guard;
    }

    static void install(ControllerManager manager) {
        DLedgerServer raft =
                Internals.read(
                        manager.getController(), "controller.impl.DLedgerController#dLedgerServer");
        RequestGuard guard = RequestGuard.install(raft.getRemotingServer());
        raft.getRemotingClient().registerRPCHook(new ControllerGuard(guard));
    }

    /** The controllers keep their quorum where the network translates their addresses. */
    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {
        guard.sign(request);
    }
}
