package io.windlass.edge.store;

import java.util.concurrent.ThreadFactory;

/** Makes threads for calls to an object store. They do not keep a process from ending. */
public final class Daemons {
    private Daemons() {}

    /** A factory of threads with this name. */
    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
