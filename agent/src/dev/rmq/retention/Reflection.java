package dev.rmq.retention;

import java.lang.reflect.Field;
import java.lang.reflect.Method;

/** Reaches the members that are not public, or whose types moved between RocketMQ 4 and 5. */
final class Reflection {
    private Reflection() {}

    static Method method(Class<?> type, String name, int parameters) {
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Method method : owner.getDeclaredMethods()) {
                if (method.getName().equals(name) && method.getParameterCount() == parameters) {
                    method.setAccessible(true);
                    return method;
                }
            }
        }
        throw new IllegalStateException(type + " has no method " + name);
    }

    @SuppressWarnings("unchecked")
    static <T> T call(Object target, String name, Object... arguments) {
        try {
            return (T) method(target.getClass(), name, arguments.length).invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(name + " failed: " + e.getCause(), e);
        }
    }

    static Object create(Class<?> type, Object... arguments) {
        try {
            return type.getConstructors()[0].newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads a field that {@code type} declares or inherits. */
    static Object field(Class<?> type, Object target, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(target);
        } catch (ReflectiveOperationException e) {
            if (type.getSuperclass() == null) {
                throw new IllegalStateException(e);
            }
            return field(type.getSuperclass(), target, name);
        }
    }
}
