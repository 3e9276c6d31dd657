package io.windlass.server.counters;

import com.sun.management.ThreadMXBean;
import io.windlass.server.LocalNode;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.function.Executable;

/** The threads of a node in this process, whatever their names: a thread joins the group of the one that makes it. */
final class NodeThreads {
    private static final int THREADS_MAX = 4_096;

    private final ThreadGroup group = new ThreadGroup("node");
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    LocalNode start(Path data, String... settings) throws Exception {
        FutureTask<LocalNode> start = new FutureTask<>(() -> new LocalNode(data, List.of(settings)));
        new Thread(group, start).start();
        return start.get();
    }

    /**
     * The bytes allocated in a round: the lower quartile of many short ones. That leaves out loading classes, growing
     * tables and the node's timers, whose share grows on a busy machine.
     */
    double allocated(int rounds, Executable round) throws Throwable {
        long[] bytes = new long[rounds];
        for (int i = 0; i < rounds; i++) {
            long before = allocatedSoFar();
            round.execute();
            bytes[i] = allocatedSoFar() - before;
        }
        Arrays.sort(bytes);
        return (double) bytes[rounds / 4];
    }

    private long allocatedSoFar() {
        Thread[] all = new Thread[THREADS_MAX];
        return Arrays.stream(all, 0, group.enumerate(all))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.threadId()))
                .sum();
    }
}
