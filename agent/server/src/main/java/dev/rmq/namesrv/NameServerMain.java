package dev.rmq.namesrv;

import dev.rmq.controller.ControllerMain;
import dev.rmq.install.Installer;
import dev.rmq.install.Internals;
import dev.rmq.install.Since;
import dev.rmq.install.Stage;
import dev.rmq.install.Version;

import org.apache.rocketmq.namesrv.NamesrvController;
import org.apache.rocketmq.namesrv.NamesrvStartup;

/** Takes the steps of RocketMQ's main class, which cannot add a hook before the port opens. */
public final class NameServerMain {
    private NameServerMain() {}

    /** Takes RocketMQ's arguments. */
    public static void main(String[] args) throws Exception {
        NamesrvController server =
                Version.IS_5
                        ? Version5.create(args)
                        : Internals.call(
                                null,
                                "namesrv.NamesrvStartup#createNamesrvController(1)|5",
                                (Object) args);
        if (!server.initialize()) {
            System.exit(-3);
        }
        Installer.install(Stage.NAME_SERVER, server);
        Runtime.getRuntime().addShutdownHook(new Thread(server::shutdown));
        server.start();
        System.out.println("The Name Server boot success.");
        if (Version.IS_5) {
            Version5.startEmbeddedController();
        }
    }

    @Since("5.0.0")
    private static final class Version5 {
        static NamesrvController create(String[] args) throws Exception {
            NamesrvStartup.parseCommandlineAndConfigFile(args);
            return NamesrvStartup.createNamesrvController();
        }

        static void startEmbeddedController() throws Exception {
            String key = "enableControllerInNamesrv";
            if (Boolean.parseBoolean(NamesrvStartup.getProperties().getProperty(key))) {
                ControllerMain.start(NamesrvStartup.createControllerManager());
            }
        }
    }
}
