package dev.rmq.install;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The only reflection on RocketMQ: for members that are not public, or whose types differ between
 * versions. Each takes the literal of a {@link Target}, so that {@link Linkage} can check it.
 */
public final class Internals {
    private static final Map<String, AccessibleObject> RESOLVED = new ConcurrentHashMap<>();

    private Internals() {}

    /** Returns the value of a field. {@code owner} is null for a static one. */
    @SuppressWarnings("unchecked")
    public static <T> T read(Object owner, String target) {
        try {
            return (T) ((Field) resolve(target)).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void write(Object owner, String target, Object value) {
        try {
            ((Field) resolve(target)).set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Calls a method. {@code owner} is null for a static method or a constructor. */
    @SuppressWarnings("unchecked")
    public static <T> T call(Object owner, String target, Object... arguments) {
        AccessibleObject member = resolve(target);
        try {
            return (T)
                    (member instanceof Method
                            ? ((Method) member).invoke(owner, arguments)
                            : ((Constructor<?>) member).newInstance(arguments));
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof RuntimeException) {
                throw (RuntimeException) e.getCause();
            }
            throw new IllegalStateException(target + " failed: " + e.getCause(), e);
        }
    }

    /** Returns true if a dynamic proxy has received a call of this method. */
    public static boolean is(Method method, String target) {
        return resolve(target).equals(method);
    }

    /** Returns the text of a target, such as the prefix of a thread's name. */
    public static String text(String target) {
        return Target.parse(target).get(0).text;
    }

    /** Makes {@code handler} receive the calls to the interface in a field. */
    public static void intercept(Object owner, String target, InvocationHandler handler) {
        write(owner, target, implement(((Field) resolve(target)).getType(), handler));
    }

    public static <T> T implement(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Passes an intercepted call on. */
    public static Object passOn(Object stock, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(stock, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Copies every instance field that {@code type} declares. */
    public static <T> void copyFields(Class<T> type, T source, T copy) {
        try {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    field.set(copy, field.get(source));
                }
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Calls the method {@code install} of a {@link Repair}, if it has one. */
    static void install(String className, Object server) throws Exception {
        ClassLoader loader = Internals.class.getClassLoader();
        Method method = (Method) find(loader.loadClass(className), "install", 1);
        try {
            if (method != null) {
                method.invoke(null, server);
            }
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error) {
                throw (Error) e.getCause();
            }
            throw (Exception) e.getCause();
        }
    }

    private static AccessibleObject resolve(String target) {
        AccessibleObject known = RESOLVED.get(target);
        if (known != null) {
            return known;
        }
        for (Target alternative : Target.parse(target)) {
            try {
                Class<?> owner = Internals.class.getClassLoader().loadClass(alternative.className);
                AccessibleObject member = find(owner, alternative.member, alternative.parameters);
                if (member != null) {
                    RESOLVED.put(target, member);
                    return member;
                }
            } catch (ClassNotFoundException e) {
                // The next alternative names the class of this version.
            }
        }
        throw new IllegalStateException("this RocketMQ lacks " + target);
    }

    private static AccessibleObject find(Class<?> owner, String name, int parameters) {
        AccessibleObject found = null;
        if (parameters < 0) {
            for (Field field : owner.getDeclaredFields()) {
                found = field.getName().equals(name) ? field : found;
            }
        } else {
            boolean isConstructor = name.equals("<init>");
            for (Executable method :
                    isConstructor ? owner.getDeclaredConstructors() : owner.getDeclaredMethods()) {
                if ((isConstructor || method.getName().equals(name))
                        && method.getParameterCount() == parameters
                        && !method.isSynthetic()) {
                    found = method;
                }
            }
        }
        if (found != null) {
            found.setAccessible(true);
        }
        return found;
    }
}
