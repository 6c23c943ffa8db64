package dev.rmq.agent;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.lang.reflect.InvocationTargetException;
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
 * of their bytes are in rmq-agent-2.jar, which the manifest's {@code Class-Path} names.
 */
public final class Launcher extends ClassLoader {
    private static final int STRING_TAG = 1;
    private static final int NEW_STRING_TAG = 2;

    private static Launcher instance;

    private final Map<String, byte[]> classes = new HashMap<>();
    private final List<byte[]> strings = new ArrayList<>();
    private final DataInputStream text;
    private final DataInputStream index;
    private final DataInputStream pool;
    private final DataInputStream rest;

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

    /** Starts the server whose main class the first argument names, or else runs a command. */
    public static void main(String[] args) {
        String first = args.length == 0 ? "" : args[0];
        if (!first.endsWith("Startup")) {
            call("dev.rmq.agent.Main", "main", String[].class, args);
            return;
        }
        boolean isNameServer = first.endsWith("NamesrvStartup");
        call(
                isNameServer
                        ? "dev.rmq.namesrv.NameServerMain"
                        : "dev.rmq.controller.ControllerMain",
                "main",
                String[].class,
                Arrays.copyOfRange(args, 1, args.length));
    }

    /** Called by the JVM before a server's main method. */
    public static void premain(String options) {
        call("dev.rmq.install.JavaAgent", "premain", String.class, options);
    }

    /** Calls a static method of a packed class. If that fails, the JVM exits. */
    public static <T> void call(String className, String method, Class<T> type, T argument) {
        try {
            instance().loadClass(className).getMethod(method, type).invoke(null, argument);
        } catch (IOException | ReflectiveOperationException | LinkageError e) {
            (e instanceof InvocationTargetException ? e.getCause() : e).printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static synchronized Launcher instance() throws IOException {
        if (instance == null) {
            instance = new Launcher(getSystemClassLoader());
        }
        return instance;
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        byte[] bytes = classes.get(name);
        return bytes == null
                ? getParent().getResourceAsStream(name)
                : new ByteArrayInputStream(bytes);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = classes.get(name.replace('.', '/') + ".class");
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}
