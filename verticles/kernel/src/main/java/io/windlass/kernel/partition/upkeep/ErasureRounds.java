package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.archive.Archive;
import io.windlass.kernel.archive.RowSieve;
import io.windlass.kernel.archive.SealedFileInfo;
import io.windlass.kernel.archive.SealedThinning;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.table.Ageing;
import io.windlass.kernel.table.Cut;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Takes erased data out of a replica's files, in rounds that each serve all erasures so far: it renews the final files,
 * seals the rows that snapshots would go on carrying, and sifts the sealed files. A round begins on the partition's
 * loop.
 */
final class ErasureRounds {
    /** Older nodes cannot read what a sieve leaves. */
    private static final int SIEVE_FORMAT = 6;

    /** Rounds take at most this fraction of the time, unless they would then be more than a day apart. */
    private static final int REST_FACTOR = 100;

    private static final long REST_NANOS_MIN = 60_000_000_000L;
    private static final long REST_NANOS_MAX = 86_400_000_000_000L;

    private final PartitionPorts world;
    private final FeatureStates hosts;
    private final Parts parts;
    private final PartitionObserver observer;

    /** The number of erasures when the last round began, plus that of the sieves, which a new format adds. */
    private OptionalLong served = OptionalLong.empty();

    private long beganNanos;
    private long restsUntil = Long.MIN_VALUE;
    private boolean hasWorked;
    private boolean awaitsFiles;
    private volatile boolean isClosed;

    /** The parts of the partition that it works with. */
    record Parts(FinalFiles finalFiles, Archivist archivist, Archive archive, IntSupplier format) {}

    ErasureRounds(PartitionPorts world, FeatureStates hosts, Parts parts, PartitionObserver observer) {
        this.world = world;
        this.hosts = hosts;
        this.parts = parts;
        this.observer = observer;
    }

    /** Begins or continues a round if it is time. */
    void sweep() {
        if (awaitsFiles && sieves().keySet().stream().noneMatch(hosts.tables().ageing()::hasFilesDue)) {
            awaitsFiles = false;
            sift();
        }
        long now = world.clock().monotonicNanos();
        OptionalLong erasures = OptionalLong.of(hosts.erasures() + sieves().size());
        if (now >= restsUntil && !served.equals(erasures)) {
            served = erasures;
            beganNanos = now;
            restsUntil = Long.MAX_VALUE;
            parts.finalFiles.renew(this::seal);
        }
    }

    void close() {
        isClosed = true;
    }

    private Map<String, Function<Cut, RowSieve>> sieves() {
        return parts.format.getAsInt() < SIEVE_FORMAT ? Map.of() : hosts.sieves();
    }

    private void seal(boolean hasRenewed) {
        Ageing ageing = hosts.tables().ageing();
        sieves().keySet().forEach(ageing::markAll);
        awaitsFiles =
                sieves().keySet().stream().anyMatch(table -> ageing.hasFilesDue(table) || ageing.files(table) > 0);
        hasWorked = hasRenewed || awaitsFiles;
        if (awaitsFiles) {
            parts.archivist.makeFiles();
        } else {
            end();
        }
    }

    private void sift() {
        Cut cut = hosts.tables().cut();
        Map<String, Function<Cut, RowSieve>> sieves = sieves();
        Deque<SealedThinning> left = new ArrayDeque<>();
        SteppedWork.Step step = () -> {
            if (!left.isEmpty() && !isClosed && !left.element().step()) {
                left.remove();
            }
            return !left.isEmpty() && !isClosed;
        };
        world.readerLoop().execute(() -> {
            try {
                sieves.forEach((table, sieve) -> {
                    List<SealedFileInfo> files = cut.holdings().stream()
                            .filter(file -> file.shape().table().equals(table))
                            .toList();
                    if (!files.isEmpty() && !isClosed) {
                        left.add(parts.archive.sifting(files, sieve.apply(cut)));
                    }
                });
                new SteppedWork(
                                world,
                                step,
                                () -> 0,
                                () -> world.partitionLoop().execute(this::end),
                                this::failed)
                        .begin();
            } catch (RuntimeException bug) {
                failed(bug);
            } finally {
                world.partitionLoop().execute(cut::release);
            }
        });
    }

    /** The next round tries again. */
    private void failed(Exception why) {
        world.partitionLoop().execute(() -> {
            observer.sealingFailed(why);
            served = OptionalLong.empty();
            end();
        });
    }

    private void end() {
        long now = world.clock().monotonicNanos();
        long rest = Math.min(REST_NANOS_MAX, (now - beganNanos) * REST_FACTOR);
        restsUntil = now + (hasWorked ? Math.max(REST_NANOS_MIN, rest) : 0);
    }
}
