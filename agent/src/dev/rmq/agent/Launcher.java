package dev.rmq.agent;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * The jar's entry point. It unpacks all other classes, which xtask/crates/agent/src/pack.rs packs.
 *
 * <p>Packed classes are much smaller, and every rendered manifest and the web UI contain the jar.
 * Only {@link #loadWithServerClasses} lets them see RocketMQ's classes.
 */
public final class Launcher extends ClassLoader {
    private final Map<String, byte[]> classes = new HashMap<>();

    private Launcher() throws IOException {
        this(getSystemClassLoader().getParent());
    }

    private Launcher(ClassLoader parent) throws IOException {
        super(parent);
        try (DataInputStream index = open("classes.strings");
                DataInputStream rest = open("classes.rest")) {
            byte[][] strings = new byte[index.readUnsignedShort()][];
            for (int i = 0; i < strings.length; i++) {
                strings[i] = readBlock(index);
            }
            for (int remaining = index.readUnsignedShort(); remaining > 0; remaining--) {
                String name =
                        new String(strings[index.readUnsignedShort()], StandardCharsets.UTF_8);
                classes.put(name, unpackClass(strings, index, rest));
            }
        }
    }

    private static byte[] unpackClass(byte[][] strings, DataInputStream index, DataInputStream rest)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream output = new DataOutputStream(bytes);
        for (int remaining = index.readUnsignedShort(); remaining > 0; remaining--) {
            byte[] string = strings[index.readUnsignedShort()];
            output.write(readBlock(rest));
            output.writeShort(string.length);
            output.write(string);
        }
        output.write(readBlock(rest));
        return bytes.toByteArray();
    }

    private static DataInputStream open(String name) {
        return new DataInputStream(
                new BufferedInputStream(Launcher.class.getResourceAsStream(name)));
    }

    private static byte[] readBlock(DataInputStream input) throws IOException {
        byte[] block = new byte[input.readUnsignedShort()];
        input.readFully(block);
        return block;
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
        if (name.equals("dev.rmq.agent.ha.Relay") || name.equals(Launcher.class.getName())) {
            return Class.forName(name);
        }
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}
