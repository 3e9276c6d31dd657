package io.windlass.server.process;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * Handles SIGHUP. The JDK's class is found by name, because naming it is a warning that javac
 * cannot suppress.
 */
public final class Hangup {
    private Hangup() {}

    /**
     * Runs {@code action} on a thread of its own for each SIGHUP; false if this process cannot get
     * one.
     */
    public static boolean handle(Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle run = MethodHandles.publicLookup()
                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                    .bindTo(action);
            Object before = signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance("HUP"),
                            MethodHandleProxies.asInterfaceInstance(
                                    handler, MethodHandles.dropArguments(run, 0, signal)));
            // The JVM keeps ignoring a signal that was ignored at its start, as under nohup.
            return !before.equals(handler.getField("SIG_IGN").get(null));
        } catch (ReflectiveOperationException unsupported) {
            return false;
        }
    }
}
