package dev.rmq.ports;

import dev.rmq.install.Since;

import org.apache.rocketmq.controller.ControllerManager;

/** Closes a controller's port, which carries both Raft and the requests of brokers. */
@Since("5.3.0")
final class ControllerGuard {
    private ControllerGuard() {}

    static void install(ControllerManager manager) {
        RequestGuard.install(manager.getController().getRemotingServer());
    }
}
