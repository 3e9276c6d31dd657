package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Walker;
import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench sockets}. */
@Command(
        name = "sockets",
        description = {
            "Opens WebSockets of nearby friends that send one location and stay idle. Prints the",
            "heap and direct memory that the node holds for each after a full collection.",
            "Needs a limit of open files (ulimit -Hn) of one and a half times the sockets."
        },
        mixinStandardHelpOptions = true)
final class SocketsCommand implements Callable<Integer> {
    /** The first sockets also pay for buffers that all share, so they are not counted. */
    private static final int WARM_UP_SOCKETS = 200;

    @Option(names = "--sockets", paramLabel = "N", description = "(${DEFAULT-VALUE})")
    private int sockets = 50_000;

    @Override
    public Integer call() throws IOException, InterruptedException {
        int total = WARM_UP_SOCKETS + sockets;
        try (Subject node = Subject.start(Walker.settings(total));
                Selector selector = Selector.open()) {
            connect(node, selector, 0, WARM_UP_SOCKETS);
            double before = liveBytes(node);
            connect(node, selector, WARM_UP_SOCKETS, total);
            double after = liveBytes(node);
            long open = (long) node.meter("windlass_live_connections") - WARM_UP_SOCKETS;
            new Figures()
                    .number("sockets", open)
                    .number("bytes_per_socket", (after - before) / open)
                    .jdk()
                    .print(System.out);
        }
        return 0;
    }

    private static void connect(Subject node, Selector selector, int from, int to) {
        for (int user = from; user < to; user++) {
            try {
                Walker.connect(node.address().port(), user, selector).move(user);
                selector.selectNow(key -> Walker.read(key, time -> {}));
            } catch (IOException | BenchException e) {
                throw new BenchException(
                        "cannot open socket " + user + " (is ulimit -Hn too low?): " + e.getMessage(), e);
            }
        }
    }

    private static double liveBytes(Subject node) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process collection = new ProcessBuilder(
                        jcmd, Long.toString(node.ownProcess().pid()), "GC.run")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (collection.waitFor() != 0) {
            throw new BenchException("jcmd could not run a collection in the node");
        }
        return node.meter("jvm_memory_used_bytes{area=\"heap\",id=\"G1 Old Gen\"}")
                + node.meter("jvm_buffer_memory_used_bytes{id=\"direct\"}");
    }
}
