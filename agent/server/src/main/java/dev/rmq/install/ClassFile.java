package dev.rmq.install;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a class declares and refers to (JVM specification, chapter 4). Java 8 has no API for it. */
final class ClassFile {
    static final int FIELD = 9;
    static final int METHOD = 10;
    static final int INTERFACE_METHOD = 11;
    static final int LAMBDA = 18;

    private static final int TEXT = 1;
    private static final int CLASS = 7;
    private static final int STRING = 8;

    /** A use of a field or a method. A lambda's owner is the interface that it implements. */
    static final class Reference {
        int kind;
        String owner;
        String member;
    }

    final String name;
    final int access;

    /** The superclass, and then the interfaces. */
    final List<String> parents = new ArrayList<>();

    /** The access flags by {@code name:descriptor}. */
    final Map<String, Integer> members = new LinkedHashMap<>();

    final List<Reference> references = new ArrayList<>();
    final List<String> classes = new ArrayList<>();
    final List<String> literals = new ArrayList<>();

    /** The names, descriptors and literals, by their index in the constant pool. */
    final String[] texts;

    /** The value of {@link Since}, or null. */
    String since;

    private final int[] tags;
    private final int[] first;
    private final int[] second;

    ClassFile(DataInputStream input) throws IOException {
        input.readLong();
        int count = input.readUnsignedShort();
        texts = new String[count];
        tags = new int[count];
        first = new int[count];
        second = new int[count];
        for (int slot = 1; slot < count; slot++) {
            slot += readConstant(input, slot);
        }
        for (int slot = 1; slot < count; slot++) {
            resolveConstant(slot);
        }

        access = input.readUnsignedShort();
        name = texts[first[input.readUnsignedShort()]];
        int superclass = input.readUnsignedShort();
        if (superclass != 0) {
            parents.add(texts[first[superclass]]);
        }
        for (int left = input.readUnsignedShort(); left > 0; left--) {
            parents.add(texts[first[input.readUnsignedShort()]]);
        }
        // Fields and methods have the same layout.
        readMembers(input);
        readMembers(input);
        readAttributes(input);
    }

    /** Returns the number of further slots that the constant occupies. */
    private int readConstant(DataInputStream input, int slot) throws IOException {
        int tag = input.readUnsignedByte();
        tags[slot] = tag;
        if (tag == TEXT) {
            texts[slot] = input.readUTF();
        } else if (tag == 5 || tag == 6) {
            input.readLong();
            return 1;
        } else {
            first[slot] = tag == 15 ? input.readUnsignedByte() : input.readUnsignedShort();
            boolean isShort = tag == CLASS || tag == STRING || tag == 16 || tag > LAMBDA;
            second[slot] = isShort ? 0 : input.readUnsignedShort();
        }
        return 0;
    }

    private void resolveConstant(int slot) {
        int tag = tags[slot];
        if (tag == CLASS) {
            classes.add(texts[first[slot]]);
        } else if (tag == STRING) {
            literals.add(texts[first[slot]]);
        } else if (tag >= FIELD && tag <= INTERFACE_METHOD || tag == LAMBDA) {
            String descriptor = texts[second[second[slot]]];
            Reference reference = new Reference();
            reference.kind = tag;
            reference.member = texts[first[second[slot]]] + ":" + (tag == LAMBDA ? "" : descriptor);
            reference.owner =
                    tag == LAMBDA
                            ? descriptor.replaceAll(".*\\)L|;$", "")
                            : texts[first[first[slot]]];
            references.add(reference);
        }
    }

    private void readMembers(DataInputStream input) throws IOException {
        for (int left = input.readUnsignedShort(); left > 0; left--) {
            int flags = input.readUnsignedShort();
            String member = texts[input.readUnsignedShort()];
            members.put(member + ":" + texts[input.readUnsignedShort()], flags);
            readAttributes(input);
        }
    }

    private void readAttributes(DataInputStream input) throws IOException {
        for (int left = input.readUnsignedShort(); left > 0; left--) {
            String attribute = texts[input.readUnsignedShort()];
            byte[] body = new byte[input.readInt()];
            input.readFully(body);
            // The count, the type, the count of values, the value's name and tag, and its text.
            if (attribute.equals("RuntimeInvisibleAnnotations")
                    && textAt(body, 2).equals("Ldev/rmq/install/Since;")) {
                since = textAt(body, 9);
            }
        }
    }

    private String textAt(byte[] body, int offset) {
        return texts[(body[offset] & 0xff) << 8 | body[offset + 1] & 0xff];
    }
}
