package dev.rmq.install;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

public class LauncherTest {
    @Test
    public void theJvmAcceptsEveryPackedClassOfTheCommittedJar() throws Exception {
        try (URLClassLoader server = jarAndLibraries()) {
            Class<?> type = server.loadClass("dev.rmq.agent.Launcher");
            Constructor<?> constructor = type.getDeclaredConstructor(ClassLoader.class);
            constructor.setAccessible(true);
            ClassLoader launcher = (ClassLoader) constructor.newInstance(server);
            Field field = type.getDeclaredField("classes");
            field.setAccessible(true);
            Map<?, ?> classes = (Map<?, ?>) field.get(launcher);

            assertTrue(classes.containsKey("dev/rmq/agent/Main.class"));
            for (Object file : classes.keySet()) {
                String name = file.toString().replace(".class", "").replace('/', '.');
                assertSame(launcher, launcher.loadClass(name).getClassLoader(), name);
            }
        }
    }

    private static URLClassLoader jarAndLibraries() throws Exception {
        List<URL> jars = new ArrayList<>();
        jars.add(new File("agent/rmq-agent.jar").toURI().toURL());
        for (String path : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (path.endsWith(".jar")) {
                jars.add(new File(path).toURI().toURL());
            }
        }
        return new URLClassLoader(
                jars.toArray(new URL[0]), ClassLoader.getSystemClassLoader().getParent());
    }
}
