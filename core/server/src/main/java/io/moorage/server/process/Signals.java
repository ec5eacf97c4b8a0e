package io.moorage.server.process;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** Handles POSIX signals other than those that stop the JVM. */
public final class Signals {
    private Signals() {}

    /** Runs the action on each signal of this name, such as {@code USR1}. */
    public static void handle(String name, Runnable action) {
        // The JDK exports sun.misc.Signal, but a direct reference causes a warning that cannot be suppressed.
        try {
            var signal = Class.forName("sun.misc.Signal");
            var handler = Class.forName("sun.misc.SignalHandler");
            var run = MethodHandles.publicLookup()
                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                    .bindTo(action);
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance(name),
                            MethodHandleProxies.asInterfaceInstance(
                                    handler, MethodHandles.dropArguments(run, 0, signal)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot handle SIG%s on this JVM.".formatted(name), e);
        }
    }
}
