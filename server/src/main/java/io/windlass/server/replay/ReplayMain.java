package io.windlass.server.replay;

import io.windlass.edge.disk.FileView;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.LogReplay;
import io.windlass.kernel.snapshot.SnapshotDigests;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.progress.ProgressBar;
import io.windlass.server.systems.ReplayedFeatures;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * {@code scripts/replay}. Exits with 0 on success, 1 if the log cannot be read, 2 for wrong
 * arguments, and 3 if something differs.
 */
public final class ReplayMain {
    private static final int FAILED = 1;
    private static final int WRONG = 2;
    private static final int DIFFERENT = 3;

    private final ReplayOptions options;
    private final FileView disk;
    private final PrintStream out;
    private final ProgressBar bar = ProgressBar.onTerminal(System.err);
    private boolean isDifferent;
    private long entries;
    private long entriesRead;

    private ReplayMain(ReplayOptions options, PrintStream out) {
        this.options = options;
        this.disk = new FileView(options.data().toAbsolutePath().normalize());
        this.out = out;
    }

    /** Replays a data directory. */
    public static void main(String[] arguments) {
        Optional<ReplayOptions> options = ReplayOptions.of(List.of(arguments));
        if (options.isEmpty()) {
            end(WRONG, ReplayOptions.USAGE);
            return;
        }
        PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        try {
            ReplayMain replay = new ReplayMain(options.get(), out);
            replay.run();
            out.flush();
            if (replay.isDifferent) {
                end(DIFFERENT, "what is replayed differs, see above");
            }
        } catch (IOException e) {
            out.flush();
            end(FAILED, e.getMessage());
        }
    }

    private void run() throws IOException {
        SortedMap<Integer, List<Feature<?>>> partitions = ReplayedFeatures.of(disk);
        if (partitions.isEmpty()) {
            throw new IOException(
                    disk.root() + " is no data directory of a node: name one with --data");
        }
        if (options.verify()) {
            verify(partitions.keySet());
            return;
        }
        List<Feature<?>> money = partitions.get(partitions.firstKey());
        if (options.to().isPresent()) {
            partitions.values().removeIf(features -> !features.equals(money));
        }
        List<PartitionReplay> replays = new ArrayList<>();
        for (Map.Entry<Integer, List<Feature<?>>> partition : partitions.entrySet()) {
            replays.add(replay(PartitionFiles.log(partition.getKey()), partition.getValue()));
        }
        PrintStream told = options.to().isPresent() ? System.err : out;
        for (PartitionReplay replay : Together.run(replays)) {
            isDifferent |= replay.isDifferent();
            told.println(replay.report());
        }
        if (options.to().isPresent()) {
            List<LogReplay> rows = replays.stream().map(PartitionReplay::rows).toList();
            PastBalances.write(money, rows, options.tenant(), out);
        }
    }

    private void verify(Iterable<Integer> partitions) throws IOException {
        boolean isSound = true;
        for (int partition : partitions) {
            isSound &= new LogCheck(disk, PartitionFiles.log(partition), bar, out).run();
        }
        if (!isSound) {
            throw new IOException("the log is damaged, see above");
        }
    }

    private PartitionReplay replay(LogSettings log, List<Feature<?>> features) throws IOException {
        SortedMap<Long, Long> digests = SnapshotDigests.of(disk, log);
        long skipped = options.to().isPresent() ? options.untilNanos() : 0;
        LogReplay replay = new LogReplay(disk, log, features, options.diff(), skipped);
        entries += replay.end();
        return new PartitionReplay(replay, digests, options, this::show);
    }

    /** Any thread may call. */
    private synchronized void show(long more) {
        entriesRead += more;
        bar.show("replay", entriesRead, entries);
    }

    private static void end(int code, String lastLine) {
        System.err.println("windlass: " + lastLine);
        System.err.flush();
        System.exit(code);
    }
}
