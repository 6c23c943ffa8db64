package dev.rmq.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.rmq.ports.Members;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;

public class InstallerTest {
    private static final Set<Stage> BROKER = EnumSet.of(Stage.BROKER_CONFIG, Stage.BROKER);

    private final List<String> log = new ArrayList<>();
    private final Properties config = new Properties();

    /** Stands for the end of the JVM, so the installer must not catch it. */
    private static final class Exit extends Error {
        private static final long serialVersionUID = 1;

        Exit(String reason) {
            super(reason);
        }
    }

    static final class Works {
        static void install(List<String> server) {
            server.add("changed");
        }
    }

    static final class Fails {
        static void install(List<String> server) {
            throw new NoSuchMethodError("gone");
        }
    }

    private Installer installer(List<Repair> repairs, ClassLoader server, String version) {
        Linkage linkage = new Linkage(server, new Version(version));
        Installer.current =
                new Installer(
                        repairs,
                        linkage,
                        new Setup(config),
                        log::add,
                        reason -> {
                            throw new Exit(reason);
                        });
        return Installer.current;
    }

    private Installer installer(Repair... repairs) {
        return installer(List.of(repairs), getClass().getClassLoader(), "5.5.0");
    }

    private static Repair row(boolean isRequired, String name) {
        String path = "install.InstallerTest$" + name;
        return (isRequired
                        ? Repair.required(Stage.BROKER, path)
                        : Repair.optional(Stage.BROKER, path))
                .which("helps");
    }

    @Test
    public void aServerStartsWithoutAnOptionalRepairAndPublishesIt() {
        List<String> server = new ArrayList<>();
        Installer installer =
                installer(
                        row(false, "Fails"),
                        row(true, "Works"),
                        row(true, "Absent").when(setup -> false));

        assertEquals(Set.of("InstallerTest$Fails"), installer.run(Stage.BROKER, server));
        assertEquals(List.of("changed"), server);
        assertEquals(
                List.of(
                        "starting without the repair InstallerTest$Fails, which helps:"
                                + " java.lang.NoSuchMethodError: gone",
                        "installed the repairs InstallerTest$Works"),
                log);
    }

    @Test
    public void aServerExitsAtTheFirstRequiredRepairThatFails() {
        List<String> server = new ArrayList<>();
        Installer installer = installer(row(true, "Fails"), row(true, "Works"));

        Exit exit = assertThrows(Exit.class, () -> installer.run(Stage.BROKER, server));
        assertTrue(
                exit.getMessage()
                        .startsWith("cannot start without the repair InstallerTest$Fails, which"));
        assertEquals(List.of(), server);
    }

    @Test
    public void aBrokerThatNeedsTheGuardExitsInTheCheckUnlessItOptsOut() {
        ClassLoader server =
                LinkageTest.changed(
                        "store/ha/autoswitch/AutoSwitchHAService", "maybeShrinkSyncStateSet");
        installer(Repairs.ALL, server, "5.5.2").check(BROKER);

        config.setProperty("enableControllerMode", "true");
        Exit exit =
                assertThrows(
                        Exit.class, () -> installer(Repairs.ALL, server, "5.5.2").check(BROKER));
        assertTrue(
                exit.getMessage()
                        .matches(
                                "cannot start without the repair ReplicationGuard,"
                                        + " .*maybeShrink.*"),
                exit.getMessage());

        config.setProperty("rmqReplicationGuard", "false");
        installer(Repairs.ALL, server, "5.5.2").check(BROKER);
        assertEquals(List.of(), log);
    }

    @Test
    public void anOptionalRepairThatDoesNotFitIsNeverInstalled() {
        ClassLoader server =
                LinkageTest.changed("broker/processor/PopBufferMergeService", "buffer");
        Repair repair =
                Repair.optional(Stage.BROKER, "broker.tuning.IdleCheckpoints").which("helps");
        Installer installer = installer(List.of(repair), server, "5.5.2");
        installer.check(BROKER);

        assertEquals(Set.of("IdleCheckpoints"), installer.run(Stage.BROKER, null));
        assertEquals(1, log.size(), log.toString());
    }

    @Test
    public void anOldVersionNamesTheRepairsThatItCannotHaveAndExitsWithAcl() {
        Repair repair = Repair.required(Stage.BROKER, "broker.recovery.AbortFile");
        Installer installer = installer(List.of(repair), getClass().getClassLoader(), "V4_9_7");
        installer.check(BROKER);

        assertEquals(Set.of(), installer.run(Stage.BROKER, null));
        assertEquals(List.of("this RocketMQ is too old for the repairs AbortFile"), log);

        System.setProperty(Members.PROPERTY, "brokers");
        try {
            assertThrows(Exit.class, () -> installer.check(BROKER));
        } finally {
            System.clearProperty(Members.PROPERTY);
        }
    }

    @Test
    public void aBrokerWhoseHookIsHiddenExits() {
        Installer installer = installer(Repairs.ALL, getClass().getClassLoader(), "5.5.0");
        assertThrows(Exit.class, () -> installer.refuse(Stage.BROKER, "hidden"));
    }
}
