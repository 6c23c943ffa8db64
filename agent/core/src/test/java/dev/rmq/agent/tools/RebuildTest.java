package dev.rmq.agent.tools;

import static dev.rmq.agent.remoting.RequestCode.CONTROLLER_APPLY_BROKER_ID;
import static dev.rmq.agent.remoting.RequestCode.CONTROLLER_GET_METADATA_INFO;
import static dev.rmq.agent.remoting.RequestCode.CONTROLLER_GET_SYNC_STATE_DATA;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_CLUSTER_INFO;
import static dev.rmq.agent.remoting.RequestCode.GET_BROKER_HA_STATUS;
import static dev.rmq.agent.remoting.RequestCode.QUERY_CONSUME_QUEUE;
import static dev.rmq.agent.remoting.RequestCode.TCP_PROBE;
import static dev.rmq.agent.remoting.RequestCode.VIEW_MESSAGE_BY_ID;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rmq.agent.ha.Group;
import dev.rmq.agent.ha.Member;
import dev.rmq.agent.json.Json;
import dev.rmq.agent.remoting.Response;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the init step of three Pods against a model of the controllers. */
public class RebuildTest {
    private static final String OLD_EPOCHS = "2\n77\n1-0\n3-100\n";

    @TempDir Path folder;

    private final FakeCluster cluster = new FakeCluster();
    private final Path[] stores = new Path[3];

    /** The controllers' state: the Pod of each broker ID from 1 on, and the rebuild records. */
    private final List<String> registered = new ArrayList<>();

    private final List<String> records = new ArrayList<>();
    private int epoch;
    private String message;

    private enum Result {
        STARTS,
        WAITS
    }

    @BeforeEach
    public void setUp() throws IOException {
        for (int pod = 0; pod < 3; pod++) {
            stores[pod] = oldStore(pod + 1);
        }
        registered.clear();
        records.clear();
        epoch = 0;
        setValue(2, "first");
        cluster.register("names:9876");
        cluster.handle("leader:9878", CONTROLLER_GET_SYNC_STATE_DATA, request -> state());
        cluster.handle(
                "leader:9878",
                CONTROLLER_APPLY_BROKER_ID,
                request -> {
                    assertEquals("" + (records.size() + 1), request.fields.get("appliedBrokerId"));
                    records.add(request.fields.get("registerCheckCode"));
                    return FakeCluster.response(0, "{}", "");
                });
    }

    private void setValue(int survivor, String id) {
        cluster.environment.put("RMQ_REBUILD_FROM", "b-" + survivor);
        cluster.environment.put("RMQ_REBUILD_ID", id);
    }

    private Response state() {
        Map<String, Object> table = new HashMap<>();
        if (!registered.isEmpty()) {
            Map<String, Object> group = brokers(registered);
            group.put("masterEpoch", epoch);
            group.put("masterAddress", epoch > 0 ? registered.get(0) : "");
            table.put("b", group);
        }
        if (!records.isEmpty()) {
            table.put("b%rebuilds", brokers(records));
        }
        return FakeCluster.response(0, "{}", "{\"replicasInfoTable\":" + Json.write(table) + "}");
    }

    private static Map<String, Object> brokers(List<String> addresses) {
        List<Object> brokers = new ArrayList<>();
        for (String address : addresses) {
            Map<String, Object> broker = new HashMap<>();
            broker.put("brokerId", brokers.size() + 1);
            broker.put("brokerAddress", address);
            brokers.add(broker);
        }
        Map<String, Object> group = new HashMap<>();
        group.put("notInSyncReplicas", brokers);
        return group;
    }

    private Path oldStore(int brokerId) throws IOException {
        Path store = Files.createTempDirectory(folder, "");
        write(store, "brokerIdentity", "c#b#" + brokerId);
        for (String name :
                new String[] {"epochFileCheckpoint", "epochFileCheckpoint.bak", "beginnings"}) {
            write(store, name, OLD_EPOCHS);
        }
        writeLog(store, 1000, 2);
        writeLog(store, 2000, 0);
        return store;
    }

    /** Writes a preallocated file with records of 100 bytes, of which the last is from IPv6. */
    private static void writeLog(Path store, int start, int count) throws IOException {
        ByteBuffer file = ByteBuffer.allocate(1000);
        for (int at = 0; at < count * 100; at += 100) {
            boolean isLast = at == count * 100 - 100;
            file.putInt(at, 100).putInt(at + 4, 0xDAA320A7).putLong(at + 28, start + at);
            file.putInt(at + 36, isLast ? 16 : 0).putLong(at + (isLast ? 68 : 56), 86_400_000 + at);
            file.putLong(at + 20, at / 100);
        }
        if (count > 0) {
            // The topic follows an empty body, and so exceeds the size that the record states.
            file.put(count * 100, (byte) 1).put(count * 100 + 1, (byte) 't');
        }
        Path directory = Files.createDirectories(store.resolve("commitlog"));
        Files.write(directory.resolve(String.format("%020d", start)), file.array());
    }

    private static void write(Path store, String name, String text) throws IOException {
        Files.write(store.resolve(name), text.getBytes(UTF_8));
    }

    private static Map<String, String> files(Path store) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(store)) {
            for (Path file : paths.filter(Files::isRegularFile).collect(Collectors.toList())) {
                contents.put(
                        store.relativize(file).toString(),
                        new String(Files.readAllBytes(file), UTF_8));
            }
        }
        return contents;
    }

    private Properties config(int pod) {
        Properties config = new Properties();
        config.setProperty("brokerClusterName", "c");
        config.setProperty("brokerName", "b");
        config.setProperty("brokerIP1", "b-" + pod);
        config.setProperty("brokerIP2", "b-" + pod);
        config.setProperty("controllerAddr", "c-0.h:9878;c-1.h:9878;leader:9878");
        config.setProperty("namesrvAddr", "names:9876");
        config.setProperty("storePathRootDir", stores[pod].toString());
        return config;
    }

    private Group group(int pod) {
        List<Member> members = new ArrayList<>();
        for (int each = 0; each < 3; each++) {
            members.add(Group.member("b-" + each, config(each)));
        }
        return new Group("b-" + pod, config(pod), members);
    }

    /** Runs {@code inspect TARGET} in a Pod, and expects this text in its verdict. */
    private void assertVerdict(int pod, String target, String text) throws IOException {
        try {
            message =
                    new VolumeCheck(cluster.context(), group(pod), new BrokerStore(config(pod)))
                            .require(target);
        } catch (Failure failure) {
            message = failure.getMessage();
        }
        assertTrue(message.contains(text), message);
    }

    /** Rebuilds from b-2, which then serves the last record of its log. */
    private void electSurvivor() throws IOException {
        init(2);
        register(2);
        byte[] log = Files.readAllBytes(stores[2].resolve(String.format("commitlog/%020d", 1000)));
        cluster.respond("b-2:10911", GET_BROKER_HA_STATUS, "{\"master\":true}");
        cluster.handle(
                "b-2:10911",
                QUERY_CONSUME_QUEUE,
                request -> {
                    assertEquals("t", request.fields.get("topic"));
                    boolean exists = request.fields.get("index").equals("1");
                    String body = exists ? "{\"queueData\":[{\"physicOffset\":1100}]}" : "";
                    return FakeCluster.response(0, "{}", body);
                });
        cluster.handle(
                "b-2:10911",
                VIEW_MESSAGE_BY_ID,
                request -> {
                    assertEquals("1100", request.fields.get("offset"));
                    return new Response(
                            0, "", Json.parse("{}"), Arrays.copyOfRange(log, 100, 200), 0);
                });
    }

    /** Runs the init step. Unless it lets the broker start, it must not have changed the store. */
    private Result init(int pod) throws IOException {
        cluster.environment.put("RMQ_VOLUME", "PVC store-b-" + pod);
        cluster.limitSeconds = cluster.seconds() + 5;
        Map<String, String> before = files(stores[pod]);
        Result result = Result.STARTS;
        try {
            new Rebuild(cluster.context(), group(pod), new BrokerStore(config(pod))).run();
            message = cluster.out();
        } catch (FakeCluster.StillWaiting e) {
            result = Result.WAITS;
            message = cluster.out();
        }
        assertTrue(result == Result.STARTS || before.equals(files(stores[pod])), message);
        return result;
    }

    private void assertInit(int pod, Result expected, String text) throws IOException {
        assertEquals(expected, init(pod));
        assertTrue(message.contains(text), message);
    }

    /** Does what a broker does at its start, and what its replication does later. */
    private void register(int pod) throws IOException {
        if (Files.notExists(stores[pod].resolve("brokerIdentity"))) {
            registered.add("b-" + pod + ":10911");
            write(stores[pod], "brokerIdentity", "c#b#" + registered.size());
            writeLog(stores[pod], 1000, 2);
            epoch = Math.max(epoch, 1);
        }
    }

    @Test
    public void summarizesAStore() throws IOException {
        assertEquals(
                "last epoch 3, log length 1200, newest message 1970-01-02T00:00:00.100Z",
                new BrokerStore(config(0)).summary());
        Files.delete(stores[0].resolve("epochFileCheckpoint"));
        assertTrue(new BrokerStore(config(0)).summary().startsWith("last epoch unknown, "));
        writeLog(stores[0], 1000, 0);
        assertEquals("no messages", new BrokerStore(config(0)).summary());
    }

    @Test
    public void aDamagedLogIsNotEmpty() throws IOException {
        String file = String.format("commitlog/%020d", 2000);
        for (String content : new String[] {"short", String.format("%1000s", "long")}) {
            write(stores[0], file, content);
            assertTrue(new BrokerStore(config(0)).summary().endsWith("by a damaged file"));

            stores[1] = Files.createTempDirectory(folder, "");
            Files.createDirectory(stores[1].resolve("commitlog"));
            write(stores[1], file, content);
            assertTrue(new BrokerStore(config(1)).summary().startsWith("unknown, "));
            assertFalse(new BrokerStore(config(1)).isNew());
        }
    }

    @Test
    public void theSurvivorNeedsALeaderAndNoRunningPeer() throws IOException {
        cluster.handle("b-0:10911", TCP_PROBE, request -> Response.of(Response.Outcome.ANSWERED));
        assertInit(2, Result.WAITS, "must be deleted: b-0\n");

        cluster.timeOut("b-0:10911", TCP_PROBE);
        cluster.register("names:9876", "b 0:\"b-1:10911\"", "other");
        assertInit(2, Result.WAITS, "must be deleted: b-1\n");

        cluster.timeOut("names:9876", GET_BROKER_CLUSTER_INFO);
        assertInit(2, Result.WAITS, "no name server responds");

        cluster.register("names:9876", "other");
        cluster.reject("leader:9878", CONTROLLER_APPLY_BROKER_ID);
        assertInit(2, Result.WAITS, "rejected the request");

        cluster.reject("leader:9878", CONTROLLER_GET_SYNC_STATE_DATA);
        assertInit(2, Result.WAITS, "no controller responds");
    }

    @Test
    public void anEmptySurvivorHoldsTheWholeGroupBack() throws IOException {
        stores[2] = Files.createTempDirectory(folder, "");
        assertInit(2, Result.WAITS, "PVC store-b-2 has no readable message");
        assertInit(0, Result.WAITS, "b-2 must become master first");
    }

    @Test
    public void aHealthyGroupStartsUnchanged() throws IOException {
        for (int pod = 0; pod < 3; pod++) {
            registered.add("b-" + pod + ":10911");
        }
        epoch = 3;
        stores[1] = Files.createTempDirectory(folder, "");
        for (int pod = 0; pod < 3; pod++) {
            Map<String, String> before = files(stores[pod]);
            assertInit(pod, Result.STARTS, "has not begun");
            assertEquals(before, files(stores[pod]));
        }
        assertEquals(0, records.size());
    }

    @Test
    public void aCompletedIdIsNotUsedAgain() throws IOException {
        init(2);
        register(2);
        assertInit(
                0, Result.WAITS, "PVC store-b-0 holds a store that is not part of rebuild first");

        registered.clear();
        assertInit(2, Result.WAITS, "a new id");
    }

    @Test
    public void aSurvivorDoesNotFollowABrokerThatOvertookIt() throws IOException {
        init(2);
        registered.add("b-0:10911");
        epoch = 1;
        assertInit(2, Result.WAITS, "but not this store");
    }

    @Test
    public void anOldStoreIsReplaceableOnlyIfTheMasterHasItsNewestMessage() throws IOException {
        assertVerdict(0, "b-0", "no master of b responds");
        electSurvivor();
        assertInit(0, Result.WAITS, "so replace this volume");
        assertVerdict(0, "b-0", "can be replaced");
        assertVerdict(2, "b-2", "it is the master");

        writeLog(stores[1], 1000, 3);
        assertInit(1, Result.WAITS, "Keep this volume: this store is ahead of the master b-2");

        // Another history, with a message of the same size at the same offsets.
        writeLog(stores[1], 1000, 2);
        Path log = stores[1].resolve(String.format("commitlog/%020d", 1000));
        Files.write(log, ByteBuffer.wrap(Files.readAllBytes(log)).putLong(168, 5).array());
        assertVerdict(1, "b-1", "lacks its newest message");

        write(stores[1], String.format("commitlog/%020d", 2000), "short");
        assertVerdict(1, "b-1", "its log is damaged");
        cluster.timeOut("b-2:10911", VIEW_MESSAGE_BY_ID);
        assertVerdict(0, "b-0", "cannot be compared");
        Response noQueue = new Response(1, "0@t is not exist!", Json.parse("{}"), new byte[0], 0);
        cluster.handle("b-2:10911", QUERY_CONSUME_QUEUE, request -> noQueue);
        assertVerdict(0, "b-0", "is ahead");
        cluster.respond("b-2:10911", GET_BROKER_HA_STATUS, "{\"master\":false}");
        assertVerdict(0, "b-0", "no master of b responds");
        cluster.timeOut("leader:9878", CONTROLLER_GET_SYNC_STATE_DATA);
        assertVerdict(0, "b-0", "no controller responds");
    }

    @Test
    public void anotherPodsVolumeIsReplaceableOnlyIfItHasJoinedTheGroup() throws IOException {
        electSurvivor();
        assertVerdict(2, "b-0", "has never joined");
        registered.add("b-0:10911");
        assertVerdict(2, "b-0", "can be replaced");
        writeLog(stores[0], 1000, 3);
        write(stores[0], "brokerIdentity", "c#b#2");
        assertVerdict(0, "b-0", "is ahead");
        write(stores[0], "rmq-rebuild", records.get(0));
        assertVerdict(0, "b-0", "can be replaced");
        assertVerdict(0, "b-2", "it is the master");
        assertVerdict(2, "b-g1-0", "neither a controller nor a broker of b");
        assertVerdict(2, "", "neither a controller nor a broker of b");
    }

    @Test
    public void aControllersVolumeIsReplaceableOnlyIfTheOthersHaveAQuorum() throws IOException {
        Response follows = FakeCluster.response(0, "{\"controllerLeaderId\":\"n2\"}", "");
        cluster.handle("leader:9878", CONTROLLER_GET_METADATA_INFO, request -> follows);
        cluster.handle("c-0.h:9878", CONTROLLER_GET_METADATA_INFO, request -> follows);
        cluster.respond("c-1.h:9878", CONTROLLER_GET_METADATA_INFO, "");
        assertVerdict(0, "c-1", "can be replaced");
        assertVerdict(0, "c-0", "no quorum");

        cluster.handle("c-1.h:9878", CONTROLLER_GET_SYNC_STATE_DATA, request -> state());
        assertVerdict(0, "c-1", "the leading controller");
    }

    /** Before the broker has an ID, the reset is repeated. Afterwards, the store is held. */
    @Test
    public void anEmptyOrTruncatedFileAdmitsNoStoreAndLosesNoCopy() throws IOException {
        String copy = "rmq-before-rebuild-first/epochFileCheckpoint";
        for (int length : new int[] {0, 4}) {
            setUp();
            Files.createDirectory(stores[2].resolve(copy).getParent());
            write(stores[2], copy, OLD_EPOCHS.substring(0, length));
            init(2);
            assertEquals(OLD_EPOCHS, files(stores[2]).get(copy + ".2"));

            write(stores[2], "rmq-rebuild", records.get(0).substring(0, length));
            write(stores[2], "epochFileCheckpoint", "1\n0\n0-0\n".substring(0, length));
            write(stores[2], "brokerIdentity", "c#b#1".substring(0, length));
            assertEquals(Result.STARTS, init(2));
            Map<String, String> after = files(stores[2]);
            assertEquals(records.get(1) + "\n", after.get("rmq-rebuild"));
            assertEquals("1\n0\n0-0\n", after.get("epochFileCheckpoint"));
            assertFalse(after.containsKey("brokerIdentity"));

            register(2);
            write(stores[0], "rmq-rebuild", records.get(1).substring(0, length));
            write(stores[0], "brokerIdentity", "c#b#1".substring(0, length));
            assertInit(0, Result.WAITS, "not part of rebuild first");
        }
    }

    /** A directory in the place of a temporary file interrupts the step just before that write. */
    @Test
    public void anInterruptedStepKeepsTheFormerFilesAndEndsAlike() throws IOException {
        String copies = "rmq-before-rebuild-first/";
        String[] writes = {
            copies + "epochFileCheckpoint.bak",
            copies + "beginnings",
            copies + "epochFileCheckpoint",
            "epochFileCheckpoint",
            copies + "brokerIdentity",
            "rmq-rebuild"
        };
        for (String write : writes) {
            setUp();
            Map<String, String> before = files(stores[2]);
            Path obstacle = Files.createDirectories(stores[2].resolve(write + ".next"));
            try {
                init(2);
            } catch (IOException expected) {
                Files.delete(obstacle);
            }
            assertFalse(Files.exists(obstacle), write);
            assertEquals(Result.WAITS, init(0));
            assertEquals(Result.STARTS, init(2));

            Map<String, String> after = files(stores[2]);
            assertEquals("1\n0\n0-0\n", after.get("epochFileCheckpoint"));
            for (String name : before.keySet()) {
                boolean isKept = name.startsWith("commitlog");
                assertEquals(before.get(name), after.get(isKept ? name : copies + name), write);
                assertEquals(isKept || name.equals("epochFileCheckpoint"), after.containsKey(name));
            }
        }
    }

    /**
     * Operators change the value, controllers forget the group, and volumes are replaced or return.
     * Whatever the order, the survivor registers first, and no store with another history starts.
     */
    @Test
    public void onlyTheStoresOfTheCurrentGroupStart() throws IOException {
        int starts = 0;
        for (int seed = 0; seed < 60; seed++) {
            setUp();
            Random random = new Random(seed);
            List<Path> detached = new ArrayList<>();
            List<Path> current = new ArrayList<>();
            int survivor = 2;
            for (int step = 0; step < 60; step++) {
                int pod = random.nextInt(3);
                int action = random.nextInt(12);
                if (action == 0) {
                    registered.clear();
                    current.clear();
                    epoch = 0;
                    records.removeIf(record -> pod == 0);
                    survivor = random.nextInt(3);
                    setValue(survivor, "id" + random.nextInt(3));
                } else if (action <= 2) {
                    detached.add(stores[pod]);
                    stores[pod] =
                            action == 1
                                    ? Files.createTempDirectory(folder, "")
                                    : detached.remove(random.nextInt(detached.size()));
                } else if (init(pod) == Result.STARTS && action > 4) {
                    String context = "seed " + seed + ", step " + step + ": " + message;
                    BrokerStore store = new BrokerStore(config(pod));
                    if (registered.isEmpty()) {
                        assertEquals(survivor, pod, context);
                        assertTrue(store.hasMessages() && !store.hasAppliedForId(), context);
                    } else {
                        assertTrue(current.contains(stores[pod]) || store.isNew(), context);
                    }
                    register(pod);
                    current.add(stores[pod]);
                    starts++;
                }
            }
        }
        assertTrue(starts > 300, "" + starts);
    }
}
