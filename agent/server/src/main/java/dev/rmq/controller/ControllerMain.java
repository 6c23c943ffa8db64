package dev.rmq.controller;

import dev.rmq.install.Installer;
import dev.rmq.install.Since;
import dev.rmq.install.Stage;

import org.apache.rocketmq.controller.ControllerManager;
import org.apache.rocketmq.controller.ControllerStartup;

import java.io.IOException;

/** Takes the steps of RocketMQ's main class, which cannot add a hook before the port opens. */
@Since("5.0.0")
public final class ControllerMain {
    private ControllerMain() {}

    /** Takes RocketMQ's arguments. */
    public static void main(String[] args) throws IOException {
        start(ControllerStartup.createControllerManager(args));
    }

    /** Starts a controller, which can be part of a name server. */
    public static void start(ControllerManager manager) {
        if (!manager.initialize()) {
            System.exit(-3);
        }
        Installer.install(Stage.CONTROLLER, manager);
        Runtime.getRuntime().addShutdownHook(new Thread(manager::shutdown));
        manager.start();
        System.out.println("The Controller Server boot success.");
    }
}
