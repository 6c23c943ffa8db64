package dev.rmq.agent.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.function.Supplier;

/**
 * One broker group with its controllers, name servers and producers.
 *
 * <p>Broker n runs on node n. Controllers and name servers share those nodes or two spare ones. The
 * last node has only clients.
 */
final class Cluster {
    static final String GROUP = "group";

    final Schedule schedule;
    final boolean hasAgents;
    final Supplier<Defect> defects;
    final Scheduler scheduler;
    final Network network;
    final Ledger ledger;
    final Raft raft;
    final Invariants invariants = new Invariants(this);
    final List<Broker> brokers = new ArrayList<>();
    final List<Jvm> sidecars = new ArrayList<>();
    final List<Controller> controllers = new ArrayList<>();
    final List<NameServer> nameServers = new ArrayList<>();
    final List<Jvm> processes = new ArrayList<>();

    /** A producer on its own node, with the recommended route interval of 1 s. */
    final Producer client;

    int activeFaults;

    /** Faults that start when an agent first requests an election, before the request leaves. */
    final Queue<Injection> atElection = new ArrayDeque<>();

    /** Faults that start when a master next proposes a new replica, before the request leaves. */
    final Queue<Injection> atJoin = new ArrayDeque<>();

    private final Map<String, Jvm> addresses = new HashMap<>();

    /** {@code defects} is null for RocketMQ without agents. */
    Cluster(Schedule schedule, Supplier<Defect> defects) {
        this.schedule = schedule;
        this.defects = defects;
        hasAgents = defects != null;
        scheduler = new Scheduler(schedule.seed);
        network = new Network(scheduler, schedule.brokers + 3, schedule.hasClockSkew ? 60_000 : 20);
        ledger = new Ledger(scheduler);
        raft = new Raft(this);
        for (int i = 0; i < schedule.brokers; i++) {
            Broker broker = new Broker(this, i);
            brokers.add(
                    add(
                            broker,
                            broker.advertised,
                            broker + ":" + Broker.PORT,
                            broker + ":" + Broker.HA_PORT));
            sidecars.add(add(Agent.sidecar(broker)));
        }
        for (int i = 0; i < 3; i++) {
            Controller controller =
                    new Controller(this, "controller-" + i, schedule.controllerNodes.get(i));
            controllers.add(add(controller, address(controller)));
            NameServer nameServer =
                    new NameServer(this, "namesrv-" + i, schedule.nameServerNodes.get(i));
            nameServers.add(add(nameServer, address(nameServer)));
        }
        client = add(new Producer(this, "client", network.nodes - 1, 1000));
        add(new Producer(this, "client with old routes", network.nodes - 1, 30_000));
        add(new Producer(this, "client beside the master", schedule.firstMaster, 30_000));
        add(
                new Producer(
                        this,
                        "client beside a replica",
                        (schedule.firstMaster + 1) % schedule.brokers,
                        1000));
        start(brokers.get(schedule.firstMaster));
    }

    private <T extends Jvm> T add(T process, String... names) {
        processes.add(process);
        for (String name : names) {
            addresses.put(name, process);
        }
        return process;
    }

    private void start(Broker master) {
        raft.leader = controllers.get(0);
        raft.state = new SyncState(master, 1, master.bit, 1);
        controllers.forEach(Jvm::start);
        processes.stream().filter(process -> !process.isUp).forEach(Jvm::start);
        nameServers.forEach(
                nameServer -> nameServer.register(master, true, 1, master + ":" + Broker.HA_PORT));
        if (schedule.hasOldEntries) {
            nameServers.forEach(this::plantOldEntries);
        }
    }

    /** Plants what earlier incidents leave behind, with different values in each name server. */
    private void plantOldEntries(NameServer nameServer) {
        for (Broker broker : brokers) {
            String replica = brokers.get(broker.id % brokers.size()).advertised;
            int token = nameServer.node + 1;
            nameServer.put("switchover " + GROUP, broker.advertised, "" + token);
            nameServer.put("silent " + broker.advertised, replica, "" + token);
            nameServer.put("lives", broker.advertised, replica + ":" + token);
        }
    }

    private static String address(Jvm server) {
        return server + ":9876";
    }

    static String addresses(List<? extends Jvm> servers) {
        StringJoiner joined = new StringJoiner(";");
        servers.forEach(server -> joined.add(address(server)));
        return joined.toString();
    }

    Jvm resolve(String address) {
        return addresses.get(address);
    }

    /** Returns the elected master, or the first one while the group has none. */
    Broker master() {
        return raft.state.master != null ? raft.state.master : brokers.get(schedule.firstMaster);
    }

    /** Counts a fault as active for this long, and then repairs it. */
    void during(int millis, Runnable repair) {
        if (millis == Schedule.FOREVER) {
            return;
        }
        activeFaults++;
        scheduler.after(
                millis,
                () -> {
                    activeFaults--;
                    repair.run();
                });
    }

    void crash(Jvm process, int millis) {
        process.kill();
        during(millis, process::restart);
    }

    void pause(Jvm process, int millis) {
        process.pause();
        during(millis, process::resume);
    }

    void cut(int from, int to, int millis) {
        network.degrade(from, to, 1, 0);
        during(millis, () -> network.degrade(from, to, -1, 0));
    }

    void delay(int from, int to, int delayMillis, int millis) {
        network.degrade(from, to, 0, delayMillis);
        during(millis, () -> network.degrade(from, to, 0, -delayMillis));
    }

    void isolate(int node, int millis) {
        for (int other = 0; other < network.nodes; other++) {
            cut(node, other, millis);
            cut(other, node, millis);
        }
    }
}
