package dev.rmq.agent.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** A topology and a sequence of faults, both derived from one seed. */
final class Schedule {
    static final int FOREVER = Integer.MAX_VALUE;

    /** All replicas are in sync by this time. */
    private static final int WARM_UP_MS = 4000;

    final long seed;
    final int brokers;
    final int minInSyncReplicas;
    final boolean hasAcl;

    /**
     * Since 5.4.0, a master stops waiting for a replica as soon as its connection closes, while the
     * controllers still consider it in sync. 5.3.3 waits until they confirm the change.
     */
    final boolean shrinksLocally;

    final boolean hasOldEntries;
    final boolean hasClockSkew;
    final int firstMaster;

    /** The first controller is the first leader. */
    final List<Integer> controllerNodes;

    final List<Integer> nameServerNodes;
    final List<Fault> faults = new ArrayList<>();

    /** A planted defect: brokers report the replication guard, but behave like stock brokers. */
    boolean hasInertGuard;

    /** A stopping master stays as a replica that cannot be elected. Requests are not modelled. */
    boolean forwards;

    /** A master's threads can stall between two steps that no lock protects. */
    boolean hasSlowThreads;

    /** When the last fault starts. */
    int lastFaultAt = WARM_UP_MS;

    private final Random random;
    private final List<Consumer<Cluster>> injections = new ArrayList<>();

    /** Creates a schedule without faults. */
    Schedule(long seed) {
        this.seed = seed;
        random = new Random(new SplittableRandom(~seed).nextLong());
        brokers = random.nextInt(3) == 0 ? 5 : 3;
        minInSyncReplicas = 1 + random.nextInt(2);
        hasAcl = random.nextBoolean();
        shrinksLocally = random.nextInt(4) > 0;
        firstMaster = random.nextInt(brokers);
        controllerNodes = threeNodes();
        nameServerNodes = threeNodes();
        hasOldEntries = seed % 2 == 0;
        hasClockSkew = seed % 3 == 0;
    }

    /** Returns one to four faults of these kinds, which often overlap. */
    static Schedule mixed(long seed, Set<Fault> kinds) {
        Schedule schedule = new Schedule(seed);

        for (int count = 1 + schedule.random.nextInt(4); count > 0; count--) {
            schedule.thenAny(kinds);
        }
        return schedule;
    }

    private List<Integer> threeNodes() {
        List<Integer> nodes = new ArrayList<>();
        while (nodes.size() < brokers + 2) {
            nodes.add(nodes.size());
        }
        Collections.shuffle(nodes, random);
        return nodes.subList(0, 3);
    }

    Schedule withForwarding() {
        forwards = true;
        return this;
    }

    Schedule withSlowThreads() {
        hasSlowThreads = true;
        return this;
    }

    Schedule withInertGuard() {
        hasInertGuard = true;
        return this;
    }

    Schedule thenAny(Set<Fault> kinds) {
        return then(any(kinds));
    }

    /** Adds a fault of 1 to 20 s, or a VM pause of up to 60 s. Many end near an early election. */
    Schedule then(Fault fault) {
        return random.nextBoolean()
                ? then(fault, 3000, 7000)
                : then(fault, 1000, fault == Fault.VM_PAUSE ? 60_000 : 20_000);
    }

    Schedule then(Fault fault, int shortest, int longest) {
        int millis = shortest + random.nextInt(longest - shortest + 1);
        int at = lastFaultAt + random.nextInt(faults.isEmpty() ? 2000 : 6000);
        long choices = random.nextLong();
        lastFaultAt = at;
        faults.add(fault);
        injections.add(cluster ->
                cluster.scheduler.after(at, new Injection(cluster, fault, millis, choices)::start));
        return this;
    }

    /** Adds a fault in the shortest window of all: between an agent's decision and the election. */
    Schedule atElection(Set<Fault> kinds) {
        Fault fault = any(kinds);
        int millis = 1000 + random.nextInt(random.nextBoolean() ? 6000 : 19_000);
        long choices = random.nextLong();
        faults.add(fault);
        injections.add(
                cluster -> cluster.atElection.add(new Injection(cluster, fault, millis, choices)));
        return this;
    }

    /** Adds a fault for the first time after the last one that a master proposes a new replica. */
    Schedule atJoin(Set<Fault> kinds, int shortest, int longest) {
        Fault fault = any(kinds);
        int millis = shortest + random.nextInt(longest - shortest + 1);
        int at = lastFaultAt;
        long choices = random.nextLong();
        faults.add(fault);
        injections.add(cluster -> {
            Injection injection = new Injection(cluster, fault, millis, choices);
            cluster.scheduler.after(at, () -> cluster.atJoin.add(injection));
        });
        return this;
    }

    private Fault any(Set<Fault> kinds) {
        return new ArrayList<>(kinds).get(random.nextInt(kinds.size()));
    }

    void injectInto(Cluster cluster) {
        injections.forEach(injection -> injection.accept(cluster));
    }

    @Override
    public String toString() {
        return "seed "
                + seed
                + ": RocketMQ "
                + (shrinksLocally ? "5.5.0, " : "5.3.3, ")
                + brokers
                + " brokers, minInSyncReplicas "
                + minInSyncReplicas
                + (hasAcl ? ", ACL" : "")
                + (hasClockSkew ? ", clock skew" : "")
                + ", controllers on nodes "
                + controllerNodes
                + ", name servers on nodes "
                + nameServerNodes
                + ", faults "
                + faults;
    }
}
