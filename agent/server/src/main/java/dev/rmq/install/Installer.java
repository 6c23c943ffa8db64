package dev.rmq.install;

import dev.rmq.agent.Pod;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;

/** Checks, installs and logs the {@link Repairs}. A server exits without a required one. */
public final class Installer {
    private static final String ADVICE =
            ". If the image or the broker config has changed, revert that change: see"
                    + " docs/coordinator.md";

    /** This server's installer, from {@code premain} on. */
    static Installer current;

    private final List<Repair> repairs;
    private final Linkage linkage;
    private final Setup setup;
    private final Consumer<String> log;
    private final Consumer<String> exit;
    private final Set<String> installed = new CopyOnWriteArraySet<>();
    private final Set<String> missing = new CopyOnWriteArraySet<>();

    Installer(
            List<Repair> repairs,
            Linkage linkage,
            Setup setup,
            Consumer<String> log,
            Consumer<String> exit) {
        this.repairs = repairs;
        this.linkage = linkage;
        this.setup = setup;
        this.log = log;
        this.exit = exit;
    }

    static Installer forPod(Setup setup) {
        return new Installer(
                Repairs.ALL,
                new Linkage(Installer.class.getClassLoader(), Version.RUNNING),
                setup,
                Pod.AGENT::log,
                line -> Pod.exit("rmq-agent: " + line + ADVICE));
    }

    /** Installs the repairs of a stage, and returns the names of all that the server lacks. */
    public static Set<String> install(Stage stage, Object target) {
        return current.run(stage, target);
    }

    public static boolean isInstalled(String name) {
        return current.installed.contains(name);
    }

    /** Reports a repair that has failed outside its {@code install} method. */
    public static void onFailure(String name, Object cause) {
        for (Repair repair : current.repairs) {
            if (repair.name.equals(name)) {
                current.reportMissing(repair, cause);
            }
        }
    }

    /** Runs before RocketMQ does, so that a version that does not fit never opens the store. */
    void check(Set<Stage> stages) {
        List<String> tooNew = new ArrayList<>();
        for (Repair repair : repairs) {
            if (!stages.contains(repair.stage) || !repair.condition.test(setup)) {
                continue;
            }
            if (!linkage.isMeantFor(repair.className)) {
                tooNew.add(repair.name);
                // `rmq` renders ACL only for versions that have every repair.
                if (setup.closesPorts()) {
                    reportMissing(repair, "the image has an older RocketMQ than `version` says");
                }
            }
            linkage.misfits(repair.className).stream()
                    .findFirst()
                    .ifPresent(misfit -> reportMissing(repair, misfit));
        }
        if (!tooNew.isEmpty()) {
            log.accept("this RocketMQ is too old for the repairs " + String.join(", ", tooNew));
        }
    }

    /** Checks the class through which RocketMQ begins a stage. */
    void checkHook(Stage stage, String className) {
        linkage.misfits(className).stream().findFirst().ifPresent(misfit -> refuse(stage, misfit));
    }

    /** Exits if a stage would never come, unless that stage has no required repair. */
    void refuse(Stage stage, String cause) {
        for (Repair repair : repairs) {
            if (repair.stage == stage && applies(repair)) {
                reportMissing(repair, cause);
            }
        }
    }

    Set<String> run(Stage stage, Object target) {
        List<String> names = new ArrayList<>();
        for (Repair repair : repairs) {
            if (repair.stage != stage || !applies(repair)) {
                continue;
            }
            try {
                Internals.install(repair.className, target);
                installed.add(repair.name);
                names.add(repair.name);
            } catch (Exception | LinkageError e) {
                reportMissing(repair, e);
            }
        }
        if (!names.isEmpty()) {
            log.accept("installed the repairs " + String.join(", ", names));
        }
        return missing;
    }

    private boolean applies(Repair repair) {
        return repair.condition.test(setup)
                && linkage.isMeantFor(repair.className)
                && !missing.contains(repair.name);
    }

    private void reportMissing(Repair repair, Object cause) {
        missing.add(repair.name);
        String text = "without the repair " + repair.name + ", which " + repair.purpose + ": ";
        if (repair.isRequired) {
            exit.accept("cannot start " + text + cause);
        } else {
            log.accept("starting " + text + cause);
        }
    }
}
