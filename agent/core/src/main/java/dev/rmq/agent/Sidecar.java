package dev.rmq.agent;

import dev.rmq.agent.ha.Coordinator;
import dev.rmq.agent.ha.Group;
import dev.rmq.agent.remoting.Client;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The coordinator container: {@code watch [--tasks=TASK,...] [--copy-offsets]}. */
final class Sidecar {
    private static final int EPOCH_INTERVAL_S = 1;
    private static final int OFFSET_INTERVAL_S = 10;

    private Sidecar() {}

    static void run(List<String> arguments)
            throws IOException, GeneralSecurityException, InterruptedException {
        Set<String> disabled = disabledTasks(arguments);
        Pod pod = new Pod("");
        Client client = Client.forPod();
        Group group = pod.group();
        EventLoop loop = new EventLoop(client, pod);
        String podIp = InetAddress.getByName(System.getenv("POD_IP")).getHostAddress();
        Coordinator coordinator =
                new Coordinator(group, podIp, disabled, new Random().nextLong(), loop);

        // Large responses and the store's disk are slow, so they stay off the loop's thread.
        ScheduledExecutorService background = Executors.newScheduledThreadPool(2, Client::daemon);
        if (arguments.contains("--copy-offsets")) {
            OffsetSync offsets = new OffsetSync(client, pod::log);
            Runnable round = guarded(pod, () -> pod.reloadGroup(offsets::run));
            background.scheduleAtFixedRate(round, 1, OFFSET_INTERVAL_S, TimeUnit.SECONDS);
        }
        if (!disabled.contains("epochs") && !group.controllers.isEmpty()) {
            EpochFile file = new EpochFile(Paths.get(pod.config().getProperty("storePathRootDir")));
            Runnable check = guarded(pod, () -> checkEpochs(file, loop, coordinator));
            background.scheduleWithFixedDelay(check, 0, EPOCH_INTERVAL_S, TimeUnit.SECONDS);
        }
        loop.run(coordinator, () -> {});
    }

    /** A positional argument lists disabled tasks. Users' patches may still pass it. */
    static Set<String> disabledTasks(List<String> arguments) {
        Set<String> disabled = new HashSet<>();
        for (String argument : arguments) {
            List<String> words = Arrays.asList(argument.split("[ =,]"));
            for (String task : new String[] {"election", "copying", "masters", "epochs"}) {
                if (words.contains(task) != argument.startsWith("--tasks=")) {
                    disabled.add(task);
                }
            }
        }
        return disabled;
    }

    private static void checkEpochs(EpochFile file, EventLoop loop, Coordinator coordinator) {
        try {
            if (file.check()) {
                loop.post(coordinator::onEpochFileRestored);
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot check the epoch file: " + e, e);
        }
        long epoch = file.lastEpoch;
        loop.post(() -> coordinator.onStoredEpoch(EventLoop.now(), epoch));
    }

    /** An executor silently cancels a periodic task that throws. */
    private static Runnable guarded(Pod pod, Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | OutOfMemoryError e) {
                pod.log(e.toString());
            }
        };
    }
}
