package io.moorage.driver;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;

/** Reflective access to an object of Spark, whose releases this jar is not compiled against. */
final class SparkObject {
    final Object value;

    SparkObject(Object value) {
        this.value = value;
    }

    SparkObject call(String name, Object... arguments) throws ReflectiveOperationException {
        Class<?>[] types = Arrays.stream(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        Method method = value.getClass().getMethod(name, types);
        return new SparkObject(Objects.requireNonNull(method.invoke(value, arguments), name));
    }

    /** Calls a getter. Unlike {@link #call}, it works if other methods name absent classes, as in Spark 4's {@code SparkEnv}. */
    SparkObject read(String name, String type) throws ReflectiveOperationException {
        MethodHandle getter =
                MethodHandles.publicLookup().findVirtual(value.getClass(), name, MethodType.methodType(load(type)));
        try {
            return new SparkObject(getter.invokeWithArguments(value));
        } catch (Throwable e) {
            throw new InvocationTargetException(e);
        }
    }

    SparkObject get(String name) throws ReflectiveOperationException {
        return new SparkObject(Objects.requireNonNull(field(name).get(value), name));
    }

    void set(String name, Object replacement) throws ReflectiveOperationException {
        field(name).set(value, replacement);
    }

    /** Returns a class from the class loader of this object. */
    Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, true, value.getClass().getClassLoader());
    }

    /** Calls the public constructor of a class that takes so many arguments. */
    Object create(String type, Object... arguments) throws ReflectiveOperationException {
        for (Constructor<?> constructor : load(type).getConstructors()) {
            if (constructor.getParameterCount() == arguments.length) {
                return constructor.newInstance(arguments);
            }
        }
        throw new NoSuchMethodException(type);
    }

    private Field field(String name) throws NoSuchFieldException {
        Field field = value.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
