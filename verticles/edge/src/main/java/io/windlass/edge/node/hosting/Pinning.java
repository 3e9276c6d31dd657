package io.windlass.edge.node.hosting;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pins threads round-robin to the processors that this process may use, because a loop that
 * migrates loses its CPU caches.
 *
 * <p>Pinning is optional and needs Linux with {@code taskset} from util-linux; elsewhere the
 * scheduler places the threads. A new thread inherits the affinity of its creator, so a helper
 * thread gives it all processors back. Any thread.
 */
public final class Pinning {
    private static final Logger LOG = LoggerFactory.getLogger(Pinning.class);
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final Path THREAD = Path.of("/proc/thread-self");
    private static final String ALLOWED = "Cpus_allowed_list:";
    private static final Path THREADS = Path.of("/proc/self/task");
    private static final int WAIT_SECONDS = 2;

    /** A thread is noticed when it is constructed, and exists for the kernel only once it is started. */
    private static final List<Integer> RELEASE_MILLIS = List.of(2, 100, 5_000);

    private final List<Integer> processors;

    /** The processors of the pinned threads, by the kernel's thread id. */
    private final Map<String, Integer> pinned = new HashMap<>();

    private final ScheduledThreadPoolExecutor helper =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("pinning", true));

    /** The only hook that sees every new thread, whichever pool or library makes it. */
    @SuppressWarnings("ThreadLocalUsage") // It calls its own instance.
    private final ThreadLocal<Boolean> heirs = new InheritableThreadLocal<>() {
        @Override
        protected Boolean childValue(Boolean isPinned) {
            if (isPinned) {
                releaseSoon();
            }
            return false;
        }
    };

    private Pinning(List<Integer> processors) {
        this.processors = processors;
    }

    /** Disables pinning. */
    public static Pinning off() {
        return new Pinning(List.of());
    }

    /** Enables pinning, unless the allowed processors cannot be determined. */
    public static Pinning on() {
        try {
            return new Pinning(allowed(STATUS));
        } catch (IOException e) {
            LOG.info("threads are not bound to processors: {}", e.toString());
            return off();
        }
    }

    /** The numbers of a list like {@code 0-3,8}. */
    static List<Integer> numbers(String list) {
        List<Integer> numbers = new ArrayList<>();
        for (String part : list.split(",", -1)) {
            String[] ends = part.split("-", -1);
            int last = Integer.parseInt(ends[ends.length - 1]);
            for (int number = Integer.parseInt(ends[0]); number <= last; number++) {
                numbers.add(number);
            }
        }
        return numbers;
    }

    /** Pins the calling thread, unless it is pinned, and returns its processor. Blocks while {@code taskset} runs. */
    public synchronized Optional<Integer> bind() {
        if (processors.isEmpty()) {
            return Optional.empty();
        }
        String name = Thread.currentThread().getName();
        try {
            String thread = Files.readSymbolicLink(THREAD).getFileName().toString();
            if (!pinned.containsKey(thread)) {
                int processor = processors.get(pinned.size() % processors.size());
                helper.prestartCoreThread();
                taskset(thread, List.of(processor));
                pinned.put(thread, processor);
                heirs.set(true);
                releaseSoon();
                LOG.info("{} runs on processor {}", name, processor);
            }
            return Optional.of(pinned.get(thread));
        } catch (IOException e) {
            LOG.info("{} is not bound to a processor: {}", name, e.toString());
            return Optional.empty();
        }
    }

    private void releaseSoon() {
        for (int millis : RELEASE_MILLIS) {
            var _ = helper.schedule(this::release, millis, TimeUnit.MILLISECONDS);
        }
    }

    /** Gives all processors to the threads that have inherited a single one. */
    private synchronized void release() {
        for (String thread : THREADS.toFile().list()) {
            try {
                List<Integer> own = allowed(THREADS.resolve(thread).resolve("status"));
                if (!pinned.containsKey(thread)
                        && !own.equals(processors)
                        && own.size() == 1
                        && pinned.containsValue(own.get(0))) {
                    taskset(thread, processors);
                }
            } catch (IOException e) {
                LOG.debug("thread {} has ended, or keeps its processor", thread, e);
            }
        }
    }

    private static List<Integer> allowed(Path status) throws IOException {
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith(ALLOWED))
                .findFirst()
                .map(line -> numbers(line.substring(ALLOWED.length()).strip()))
                .orElse(List.of());
    }

    private static void taskset(String thread, List<Integer> processors) throws IOException {
        String list = processors.stream().map(String::valueOf).collect(Collectors.joining(","));
        Process taskset = new ProcessBuilder("taskset", "-pc", list, thread)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (!taskset.waitFor(WAIT_SECONDS, TimeUnit.SECONDS) || taskset.exitValue() != 0) {
                throw new IOException("taskset has failed");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while taskset ran", e);
        }
    }
}
