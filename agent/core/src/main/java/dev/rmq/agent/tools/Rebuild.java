package dev.rmq.agent.tools;

import dev.rmq.agent.ha.Group;
import dev.rmq.agent.ha.Member;
import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.RequestCode;
import dev.rmq.agent.remoting.Response;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The init container of {@code broker.rebuild}, which decides whether its broker may start.
 *
 * <p>Controllers elect the first broker of a new group, whatever its log holds, and know a broker
 * only by its ID. So the survivor must register first, and no other old store may register again.
 * The survivor records the rebuild in the controllers. Each store that is admitted gets that record
 * as its marker.
 */
final class Rebuild {
    private static final String GUIDE = "See docs/guides/recover.md#rebuild-a-broker-group";
    private static final int POLL_SECONDS = 2;

    /** The result of a check that lets the broker start. Any other result is a reason to wait. */
    private static final String START = "";

    private final Context context;
    private final Group group;
    private final BrokerStore store;
    private final String id;
    private final String from;

    /** Names this Pod's volume in messages, such as {@code PVC store-rocketmq-broker-0}. */
    private final String volume;

    /** The start of every record of this rebuild. A random suffix tells its attempts apart. */
    private final String key;

    private boolean hasPrintedSummary;

    Rebuild(Context context, Group group, BrokerStore store) {
        this.context = context;
        this.group = group;
        this.store = store;
        id = context.variable("RMQ_REBUILD_ID");
        from = context.variable("RMQ_REBUILD_FROM");
        volume = context.variable("RMQ_VOLUME");
        key = id + "@" + from + "@";
    }

    /** Returns when the broker may start. Until then, commands can run in this container. */
    void run() throws IOException {
        String printed = START;
        for (String obstacle = check(); !obstacle.equals(START); obstacle = check()) {
            if (!obstacle.equals(printed)) {
                printSummary();
                context.out.println("Waiting: " + obstacle);
                printed = obstacle;
            }
            context.sleep(POLL_SECONDS);
        }
    }

    private String check() throws IOException {
        ControllerState controllers = ControllerState.read(context, group);
        if (controllers == null) {
            return "no controller responds as the leader. A rebuild needs their quorum.";
        }

        boolean isSurvivor = group.self.pod.equals(from);
        if (!controllers.knowsGroup()) {
            return isSurvivor ? prepareSurvivor(controllers) : survivorGoesFirst();
        }
        if (!controllers.record.startsWith(key)) {
            return checkWithoutRebuild(controllers, isSurvivor);
        }

        boolean isAdmitted = store.marker().equals(controllers.record);
        if (isAdmitted && store.hasAppliedForId()) {
            return START;
        }
        // Only the survivor has messages before it has an ID. Another broker has overtaken it.
        if (isAdmitted && store.hasMessages()) {
            return groupIsKnown();
        }
        return join(controllers);
    }

    private String prepareSurvivor(ControllerState controllers) throws IOException {
        if (!store.hasMessages()) {
            return emptySurvivor();
        }
        if (store.marker().startsWith(key) && !store.brokerId().isEmpty()) {
            return String.format(
                    "this store has completed rebuild %s, but the controllers do not know %s."
                            + " Choose the survivor again, and give broker.rebuild a new id. %s",
                    id, group.name, GUIDE);
        }
        Registry registry = new Registry(context, group.nameServers, group.cluster);
        if (!registry.isKnown) {
            return "no name server responds, so it is unknown whether other brokers still run.";
        }
        Set<String> running = runningPeers(registry);
        if (!running.isEmpty()) {
            return "these brokers still run, and their Pods must be deleted: "
                    + String.join(", ", running);
        }

        String record = key + UUID.randomUUID();
        Response response = controllers.append(record);
        if (!response.isSuccess()) {
            return "the leading controller " + response.problem();
        }

        printSummary();
        Path copies = store.reset(id);
        store.mark(record);
        context.out.printf(
                "Rebuild %s: starting as the first master. The former files are in %s.%n",
                id, copies);
        return START;
    }

    /** The name servers also list a broker that this Pod cannot resolve or reach. */
    private Set<String> runningPeers(Registry registry) {
        Set<String> running = new TreeSet<>();
        for (String address : registry.addresses(group.name)) {
            running.add(group.podOf(address));
        }
        for (Member member : group.members) {
            if (!member.pod.equals(group.self.pod)
                    && context.attempt(member.address, new Request(RequestCode.TCP_PROBE))
                            .isAnswered()) {
                running.add(member.pod);
            }
        }
        return running;
    }

    /** The controllers have not forgotten the group. Its own brokers keep serving. */
    private String checkWithoutRebuild(ControllerState controllers, boolean isSurvivor)
            throws IOException {
        if (isSurvivor && controllers.master().isEmpty() && !store.hasMessages()) {
            return emptySurvivor();
        }
        boolean isReplacement = store.isNew() && controllers.epoch() > 0;
        if (!isReplacement && !controllers.listsSelfAs(store.brokerId())) {
            return groupIsKnown();
        }

        context.out.printf(
                "Rebuild %s has not begun, because the controllers still know %s. Starting with"
                        + " the store unchanged.%n",
                id, group.name);
        return START;
    }

    private String join(ControllerState controllers) throws IOException {
        boolean isSurvivorMaster = group.podOf(controllers.master()).equals(from);
        boolean isPastFirstElection =
                controllers.epoch() > 1 || controllers.epoch() == 1 && isSurvivorMaster;
        if (!isPastFirstElection) {
            return survivorGoesFirst();
        }
        if (!store.isNew()) {
            String obstacle =
                    new VolumeCheck(context, group, store).obstacle(controllers, group.self.pod);
            return String.format(
                    "%s holds a store that is not part of rebuild %s. %s. %s",
                    volume,
                    id,
                    obstacle.isEmpty()
                            ? "The master has all its messages, so replace this volume"
                            : "Keep this volume: " + obstacle,
                    GUIDE);
        }

        store.mark(controllers.record);
        context.out.printf("Rebuild %s: starting as a new replica.%n", id);
        return START;
    }

    private String survivorGoesFirst() {
        return from + " must become master first.";
    }

    private String groupIsKnown() {
        return "the controllers know " + group.name + ", but not this store. " + GUIDE;
    }

    private String emptySurvivor() {
        return String.format(
                "%s has no readable message, so %s cannot be the survivor. Name another Pod in"
                        + " broker.rebuild. %s",
                volume, from, GUIDE);
    }

    private void printSummary() throws IOException {
        if (!hasPrintedSummary) {
            hasPrintedSummary = true;
            context.out.println(group.self.pod + ": " + store.summary());
        }
    }
}
