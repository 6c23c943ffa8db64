package dev.rmq.agent.simulation;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;

/** The kinds of faults. Each picks its victims when it starts, and prefers the current master. */
enum Fault {
    NONE(on -> on.cluster.during(on.millis, () -> {})),
    BROKER_CRASH(on -> on.cluster.crash(on.broker(), on.millis)),
    BROKER_STOP(on -> on.broker().stop(on.millis)),
    MASTER_STOP(on -> on.cluster.master().stop(on.millis)),
    REPLICAS_CRASH(Injection::crashReplicas),

    /**
     * The kernel still accepts connections, and the JVM handles queued requests when it resumes.
     */
    BROKER_PAUSE(on -> on.cluster.pause(on.broker(), on.millis)),

    NODE_ISOLATED(on -> on.cluster.isolate(on.node(), on.millis)),
    NODE_POWER_LOSS(on -> on.freezeNode(on.node(), on.cluster::crash)),
    MASTER_VANISHES(on -> on.freezeNode(on.cluster.master().node, on.cluster::crash)),
    MASTER_ISOLATED(on -> on.cluster.isolate(on.cluster.master().node, on.millis)),
    MASTER_CUT_FROM_REPLICAS(on -> on.cutMasterFrom(on.cluster.brokers)),
    MASTER_CUT_FROM_CONTROLLERS(on -> on.cutMasterFrom(on.cluster.controllers)),

    /** Two sides, and possibly nodes that reach both. */
    PARTITION(Injection::partition),

    /** Each direction of each link fails independently. */
    RANDOM_CUTS(Injection::cutRandomLinks),

    DELAY(on -> on.delayNode(20, 200)),
    CONTROLLER_CRASH(on -> on.cluster.crash(on.controller(), on.millis)),
    CONTROLLER_PAUSE(on -> on.cluster.pause(on.controller(), on.millis)),
    NAME_SERVER_REPLACED(on -> on.cluster.crash(on.any(on.cluster.nameServers), on.millis)),
    NAME_SERVER_PAUSE(on -> on.cluster.pause(on.any(on.cluster.nameServers), on.millis)),
    COORDINATOR_CRASH(on -> on.cluster.crash(on.any(on.cluster.sidecars), on.millis)),
    COORDINATOR_PAUSE(on -> on.cluster.pause(on.any(on.cluster.sidecars), on.millis)),

    /** Coordinators run only in short bursts, as under CPU throttling. */
    COORDINATORS_STARVED(Injection::starveCoordinators),

    CLOCK_STEP(on -> on.cluster.network.clockOffsets[on.node()] += on.between(-60_000, 60_000)),

    /** The master's kernel stops too, so its node looks dead. */
    VM_PAUSE(on -> on.freezeNode(on.cluster.master().node, on.cluster::pause)),

    /** Packets arrive after the requests' deadlines. */
    LONG_DELAY(on -> on.delayNode(500, 8000));

    static final Set<Fault> ALL = EnumSet.complementOf(EnumSet.of(NONE));

    static final Set<Fault> PARTITIONS =
            EnumSet.of(
                    NODE_ISOLATED,
                    MASTER_ISOLATED,
                    MASTER_CUT_FROM_REPLICAS,
                    MASTER_CUT_FROM_CONTROLLERS,
                    PARTITION,
                    RANDOM_CUTS);

    /** The faults that leave the brokers and the network intact. */
    static final Set<Fault> HARMLESS =
            EnumSet.of(
                    NONE,
                    CONTROLLER_CRASH,
                    NAME_SERVER_REPLACED,
                    NAME_SERVER_PAUSE,
                    COORDINATOR_CRASH,
                    COORDINATOR_PAUSE,
                    COORDINATORS_STARVED,
                    CLOCK_STEP);

    final Consumer<Injection> action;

    Fault(Consumer<Injection> action) {
        this.action = action;
    }
}
