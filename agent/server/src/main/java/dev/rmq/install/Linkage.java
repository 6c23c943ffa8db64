package dev.rmq.install;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks that the agent's classes fit the RocketMQ of a class loader. It loads no class.
 *
 * <p>The JVM links a call when it first runs, which can be the first failover. A renamed method
 * silently ends an override, so every public or protected instance method of a subclass of
 * RocketMQ's must override one.
 */
final class Linkage {
    private static final String OWN = "dev/rmq/";
    private static final Pattern TYPE = Pattern.compile("L([^;]+);");
    private static final Pattern PARAMETER = Pattern.compile("\\[*(L[^;]+;|\\w)");
    private static final int VISIBLE = Modifier.PUBLIC | Modifier.PROTECTED;
    private static final int SYNTHETIC = 0x1000;

    private final ClassLoader loader;
    private final Version version;
    private final Map<String, ClassFile> files = new HashMap<>();
    private final Map<ClassFile, List<String>> misfitsByClass = new HashMap<>();

    Linkage(ClassLoader loader, Version version) {
        this.loader = loader;
        this.version = version;
    }

    /** Returns false if the class needs a later RocketMQ. */
    synchronized boolean isMeantFor(String className) {
        ClassFile file = read(className.replace('.', '/'));
        return file == null || file.since == null || version.isAtLeast(file.since);
    }

    /** Returns what a class, and the agent's classes that it uses, miss in this RocketMQ. */
    synchronized Set<String> misfits(String className) {
        Set<String> misfits = new LinkedHashSet<>();
        List<String> used = new ArrayList<>(Arrays.asList(className.replace('.', '/')));
        for (int i = 0; i < used.size(); i++) {
            ClassFile file = read(used.get(i));
            if (file == null) {
                misfits.add("the agent lacks " + used.get(i));
            } else if (isMeantFor(file.name)) {
                misfits.addAll(misfitsByClass.computeIfAbsent(file, this::check));
                for (String other : file.classes) {
                    if (other.startsWith(OWN) && !used.contains(other)) {
                        used.add(other);
                    }
                }
            }
        }
        return misfits;
    }

    private List<String> check(ClassFile file) {
        List<String> lacking = new ArrayList<>();
        Set<String> types = new LinkedHashSet<>(file.classes);
        for (String member : file.members.keySet()) {
            for (Matcher type = TYPE.matcher(descriptor(member)); type.find(); ) {
                types.add(type.group(1));
            }
        }
        for (String type : types) {
            // The compiler copies the protocol's numbers, and the JVM never loads their classes.
            boolean isCopied = type.endsWith("/RequestCode") || type.endsWith("/ResponseCode");
            if (isForeign(type) && !isCopied && read(type) == null) {
                lacking.add("the class " + type);
            }
        }
        for (ClassFile.Reference reference : file.references) {
            if (!isPlatform(reference.owner) && !resolves(reference)) {
                lacking.add(reference.owner + "." + readable(reference.member));
            }
        }
        for (String literal : file.literals) {
            List<Target> alternatives = Target.parse(literal);
            boolean isExempt = literal.endsWith(version.isAtLeast("5.0.0") ? "|5" : "|4");
            if (!alternatives.isEmpty()
                    && !isExempt
                    && alternatives.stream().noneMatch(this::exists)) {
                lacking.add(literal);
            }
        }
        checkOverrides(file, lacking);

        List<String> misfits = new ArrayList<>();
        for (String part : lacking) {
            String user = file.name.substring(file.name.lastIndexOf('/') + 1);
            misfits.add(user + " needs " + part.replace('/', '.') + ", which this RocketMQ lacks");
        }
        return misfits;
    }

    private boolean resolves(ClassFile.Reference reference) {
        ClassFile owner = read(reference.owner);
        if (owner == null) {
            return false;
        }
        boolean needsInterface = reference.kind >= ClassFile.INTERFACE_METHOD;
        if (reference.kind != ClassFile.FIELD
                && needsInterface != Modifier.isInterface(owner.access)) {
            return false;
        }
        for (ClassFile type : hierarchy(owner)) {
            Integer flags = type.members.get(reference.member);
            if (flags != null) {
                return type.name.startsWith(OWN) || (flags & VISIBLE) != 0;
            }
            if (reference.kind == ClassFile.LAMBDA
                    && type.members.keySet().stream()
                            .anyMatch(member -> member.startsWith(reference.member))) {
                return true;
            }
            if (reference.member.startsWith("<init>")) {
                break;
            }
        }
        return false;
    }

    private void checkOverrides(ClassFile file, List<String> lacking) {
        List<ClassFile> types = hierarchy(file);
        if (types.stream().noneMatch(type -> isForeign(type.name))) {
            return;
        }
        List<ClassFile> parents = types.subList(1, types.size());
        file.members.forEach((member, flags) -> {
            boolean isOverride =
                    (flags & VISIBLE) != 0
                            && !Modifier.isStatic(flags)
                            && !isBridged(file, member)
                            && descriptor(member).startsWith("(")
                            && !member.startsWith("<");
            if (isOverride && !declares(parents, member, Modifier.FINAL | Modifier.STATIC)) {
                lacking.add("the inherited method " + readable(member));
            }
        });
        for (ClassFile parent : parents) {
            if (Modifier.isFinal(parent.access)) {
                lacking.add("an extensible " + parent.name);
            }
            parent.members.forEach((member, flags) -> {
                if (Modifier.isAbstract(flags)
                        && !Modifier.isAbstract(file.access)
                        && !declares(types, member, Modifier.ABSTRACT)) {
                    lacking.add("an implementation of " + parent.name + "." + readable(member));
                }
            });
        }
    }

    /** Returns true if a generated method overrides in this one's place, with erased types. */
    private static boolean isBridged(ClassFile file, String member) {
        String name = member.substring(0, member.indexOf(':') + 1);
        return file.members.entrySet().stream()
                .anyMatch(other ->
                        other.getKey().startsWith(name)
                                && !other.getKey().equals(member)
                                && (other.getValue() & SYNTHETIC) != 0);
    }

    /** Returns true if a type has the member as public or protected, and without certain flags. */
    private static boolean declares(List<ClassFile> types, String member, int excluded) {
        return types.stream()
                .map(type -> type.members.getOrDefault(member, 0))
                .anyMatch(flags -> (flags & VISIBLE) != 0 && (flags & excluded) == 0);
    }

    private boolean exists(Target target) {
        ClassFile owner = read(target.className.replace('.', '/'));
        if (owner == null) {
            return false;
        }
        if (target.text != null) {
            return Arrays.stream(owner.texts)
                    .anyMatch(it -> it != null && it.contains(target.text));
        }
        int matches = 0;
        for (Map.Entry<String, Integer> member : owner.members.entrySet()) {
            boolean isBridge = target.parameters >= 0 && (member.getValue() & SYNTHETIC) != 0;
            if (member.getKey().startsWith(target.member + ":")
                    && !isBridge
                    && parameters(descriptor(member.getKey())) == target.parameters) {
                matches++;
            }
        }
        return matches == 1;
    }

    /** Returns {@code put(...)} for {@code put:(I)V}, and the name alone for a field. */
    private static String readable(String member) {
        return member.replaceFirst(":\\(\\).*", "()")
                .replaceFirst(":\\(.*", "(...)")
                .replaceFirst(":.*", "");
    }

    private static String descriptor(String member) {
        return member.substring(member.indexOf(':') + 1);
    }

    /** Returns -1 for the descriptor of a field. */
    private static int parameters(String descriptor) {
        int end = descriptor.indexOf(')');
        return end < 0
                ? -1
                : PARAMETER.matcher(descriptor.substring(1, end)).replaceAll("x").length();
    }

    /** Returns a class, and then all of its supertypes that exist. */
    private List<ClassFile> hierarchy(ClassFile file) {
        List<ClassFile> types = new ArrayList<>(Arrays.asList(file));
        for (int i = 0; i < types.size(); i++) {
            for (String name : types.get(i).parents) {
                ClassFile parent = read(name);
                if (parent != null && !types.contains(parent)) {
                    types.add(parent);
                }
            }
        }
        return types;
    }

    private static boolean isPlatform(String name) {
        return name.startsWith("java") || name.startsWith("com/sun/") || name.startsWith("[");
    }

    private static boolean isForeign(String name) {
        return !isPlatform(name) && !name.startsWith(OWN);
    }

    /** Returns null if there is no such class. */
    private ClassFile read(String name) {
        return files.computeIfAbsent(name, this::parse);
    }

    private ClassFile parse(String name) {
        try (InputStream input = loader.getResourceAsStream(name + ".class")) {
            return input == null
                    ? null
                    : new ClassFile(new DataInputStream(new BufferedInputStream(input)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }
}
