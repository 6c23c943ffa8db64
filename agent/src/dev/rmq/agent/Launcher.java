package dev.rmq.agent;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The jar's entry point. It unpacks all other classes, which xtask/crates/agent/src/pack.rs packs.
 *
 * <p>Packed classes are much smaller, and every rendered manifest and the web UI contain them. Half
 * of their bytes are in rmq-agent-2.jar, which the manifest's {@code Class-Path} names. Only {@link
 * #loadWithServerClasses} lets them see RocketMQ's classes.
 */
public final class Launcher extends ClassLoader {
    private static final int STRING_TAG = 1;
    private static final int NEW_STRING_TAG = 2;

    private final Map<String, byte[]> classes = new HashMap<>();
    private final List<byte[]> strings = new ArrayList<>();
    private final DataInputStream text;
    private final DataInputStream index;
    private final DataInputStream pool;
    private final DataInputStream rest;

    private Launcher() throws IOException {
        this(getSystemClassLoader().getParent());
    }

    private Launcher(ClassLoader parent) throws IOException {
        super(parent);
        text = buffered(open("text"));
        index = buffered(open("index"));
        pool = buffered(open("pool"));
        rest = buffered(new SequenceInputStream(open("rest"), open("tail")));
        for (int remaining = rest.readUnsignedShort(); remaining > 0; remaining--) {
            String name = new String(readString(pool.readByte()), StandardCharsets.UTF_8);
            classes.put(name, unpackClass());
        }
        strings.clear();
        for (DataInputStream input : Arrays.asList(text, index, pool, rest)) {
            input.close();
        }
    }

    private byte[] unpackClass() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream output = new DataOutputStream(bytes);
        output.writeLong(rest.readLong());
        int count = pool.readShort();
        output.writeShort(count);
        for (int slot = 1; slot < count; slot++) {
            int tag = pool.readByte();
            output.writeByte(tag == NEW_STRING_TAG ? STRING_TAG : tag);
            if (tag <= NEW_STRING_TAG) {
                byte[] string = readString(tag);
                output.writeShort(string.length);
                output.write(string);
            } else if (tag == 5 || tag == 6) {
                output.writeLong(pool.readLong());
                slot++;
            } else if (tag == 3 || tag == 4 || tag == 15 || tag == 18) {
                output.write(read(pool, tag == 15 ? 3 : 4));
            } else {
                for (int references = tag >= 9 && tag <= 12 ? 2 : 1; references > 0; references--) {
                    int target = pool.readShort();
                    output.writeShort(target < 0 ? slot - target : target);
                }
            }
        }
        output.write(read(rest, rest.readUnsignedShort()));
        return bytes.toByteArray();
    }

    private byte[] readString(int tag) throws IOException {
        if (tag == NEW_STRING_TAG) {
            strings.add(read(text, text.readUnsignedShort()));
        }
        return strings.get(tag == NEW_STRING_TAG ? strings.size() - 1 : index.readUnsignedShort());
    }

    private static InputStream open(String extension) throws IOException {
        InputStream input = Launcher.class.getResourceAsStream("classes." + extension);
        if (input == null) {
            throw new IOException("rmq-agent.jar needs rmq-agent-2.jar in the same directory");
        }
        return input;
    }

    private static DataInputStream buffered(InputStream input) {
        return new DataInputStream(new BufferedInputStream(input));
    }

    private static byte[] read(DataInputStream input, int length) throws IOException {
        byte[] block = new byte[length];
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
