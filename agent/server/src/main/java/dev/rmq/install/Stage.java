package dev.rmq.install;

/** When a repair is installed, and what its {@code install} method receives. */
public enum Stage {
    /** Before RocketMQ opens any file: the {@code Properties} of broker.conf. */
    BROKER_CONFIG,

    /** After the store is loaded, and before any port opens: the {@code BrokerController}. */
    BROKER,

    /** Before the port opens: the {@code NamesrvController}. */
    NAME_SERVER,

    /** Before the port opens, and only with ACL: the {@code ControllerManager}. */
    CONTROLLER,

    /** After the recovery of a controller's log: its flush {@code Thread}. */
    RAFT_LOG,

    /** After a proxy has started, and before its Pod is ready: the {@code ProxyParts}. */
    PROXY
}
