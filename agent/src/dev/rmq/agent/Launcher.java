package dev.rmq.agent;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The jar's entry point. It loads all other classes from the nested {@code classes.jar}.
 *
 * <p>Classes that are compressed together are a third smaller, and every rendered manifest and the
 * web UI contain the jar. Only {@link #loadWithServerClasses} lets them see RocketMQ's classes.
 */
public final class Launcher extends ClassLoader {
    private final Map<String, byte[]> classes = new HashMap<>();

    private Launcher() throws IOException {
        this(getSystemClassLoader().getParent());
    }

    private Launcher(ClassLoader parent) throws IOException {
        super(parent);
        byte[] buffer = new byte[8192];
        try (ZipInputStream jar =
                new ZipInputStream(Launcher.class.getResourceAsStream("classes.jar"))) {
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                for (int length = jar.read(buffer); length >= 0; length = jar.read(buffer)) {
                    bytes.write(buffer, 0, length);
                }
                classes.put(entry.getName(), bytes.toByteArray());
            }
        }
    }

    /** Calls {@link Main#main}. */
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        new Launcher()
                .loadClass("dev.rmq.agent.Main")
                .getMethod("main", String[].class)
                .invoke(null, (Object) args);
    }

    /** Calls {@link JavaAgent#premain}. */
    public static void premain(String options) throws IOException, ReflectiveOperationException {
        new Launcher()
                .loadClass("dev.rmq.agent.JavaAgent")
                .getMethod("premain", String.class)
                .invoke(null, options);
    }

    /** Loads a class that links to those of the server in this JVM. */
    public static Class<?> loadWithServerClasses(String name)
            throws IOException, ClassNotFoundException {
        return new Launcher(getSystemClassLoader()).loadClass(name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = classes.get(name.replace('.', '/') + ".class");
        if (name.equals("dev.rmq.agent.ha.Relay")) {
            return Class.forName(name);
        }
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}
