package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.feature.FinalFile;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.PartitionPorts;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the final files of a partition beside its log, one at a time and piece by piece: the lines
 * are made on the partition's loop, and compressed and written on the reader's loop.
 *
 * <pre>
 *   partitions/1001/final/1234-17-chess-3.tsv.gz      event 1234, subject 17-chess-3.tsv
 * </pre>
 *
 * <p>The file names are the only record of progress, so a new disk gets all files again. A missing file is written at
 * once, and an outdated one in the next of the {@link ErasureRounds}. The source rows are retained.
 */
final class FinalFiles {
    private static final Pattern NAME = Pattern.compile("([0-9]{1,18})-(.+)\\.gz");

    /** The pause between two pieces, which lets other work run on both loops. */
    private static final long REST_NANOS = 1_000_000;

    /** The delay before a retry after a failure, typically a full disk. */
    private static final long PAUSE_NANOS = 10_000_000_000L;

    /** The results that one turn looks at. */
    private static final int LOOKS_MAX = 1_000;

    private final PartitionPorts world;
    private final String directory;
    private final FeatureStates hosts;
    private final Archivist archivist;
    private final PartitionObserver observer;

    /** The sequences of the files, by their subjects. */
    private final Map<String, Long> written = new HashMap<>();

    private boolean hasReadNames;

    /** The results up to this sequence have a file, which may be outdated. */
    private long covered;

    private Optional<Round> round = Optional.empty();
    private boolean busy;

    /** A pass over all results, which writes each at most once. */
    private static final class Round {
        private final Consumer<Boolean> onEnd;
        private final Set<String> renewed = new HashSet<>();
        private long passed;

        Round(Consumer<Boolean> onEnd) {
            this.onEnd = onEnd;
        }
    }

    /** Work of the reader's loop. */
    private interface DiskWork {
        /** Does the work and returns a continuation to run on the partition's loop. */
        Runnable run() throws IOException;
    }

    FinalFiles(
            PartitionPorts world,
            String logDirectory,
            FeatureStates hosts,
            Archivist archivist,
            PartitionObserver observer) {
        this.archivist = archivist;
        this.world = world;
        this.directory = logDirectory + "/final";
        this.hosts = hosts;
        this.observer = observer;
    }

    /** Begins the next file if one is missing and none is being written. */
    void writeIfDue() {
        if (busy) {
            return;
        }
        if (hasReadNames) {
            attempt(this::look);
        } else {
            onDisk(this::readNames);
        }
    }

    /**
     * Writes the outdated files again, and deletes those of lost results. {@code onEnd} learns whether it wrote any.
     */
    void renew(Consumer<Boolean> onEnd) {
        round = Optional.of(new Round(onEnd));
        writeIfDue();
    }

    private void look() {
        for (int looks = 0; looks < LOOKS_MAX; looks++) {
            Optional<FinalFile> next = hosts.finalFile(covered);
            if (next.isEmpty()) {
                if (round.isEmpty() || !look(round.get())) {
                    return;
                }
            } else if (written.containsKey(next.get().subject())) {
                covered = next.get().sequence();
            } else {
                write(next.get());
                return;
            }
        }
        rest(REST_NANOS);
    }

    /** Takes a step of a round; false if it has begun work on the disk. */
    private boolean look(Round running) {
        Optional<FinalFile> next = hosts.finalFile(running.passed);
        if (next.isEmpty()) {
            written.keySet().removeIf(subject -> !hosts.hasFinalFile(subject));
            Map<String, Long> kept = Map.copyOf(written);
            onDisk(() -> {
                delete((subject, sequence) -> !sequence.equals(kept.get(subject)));
                return () -> {
                    round = Optional.empty();
                    running.onEnd.accept(!running.renewed.isEmpty());
                    resume();
                };
            });
            return false;
        }
        FinalFile file = next.get();
        if (written.getOrDefault(file.subject(), 0L) == file.sequence() || running.renewed.contains(file.subject())) {
            running.passed = file.sequence();
            return true;
        }
        write(file);
        return false;
    }

    /** Writes a damaged file again, unless one is being written. */
    void rewrite(String path) {
        Matcher parts = NAME.matcher(path.substring(directory.length() + 1));
        if (!busy && parts.matches()) {
            written.remove(parts.group(2));
            covered = 0;
            writeIfDue();
        }
    }

    /** Runs {@code work}; an exception in the feature fails only this file. */
    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            failed(bug(e));
        }
    }

    private void write(FinalFile file) {
        write(file, new FinalDraft(world.disk(), path(file), file.bytes()));
    }

    private Runnable readNames() throws IOException {
        Map<String, Long> found = new HashMap<>();
        for (String name : world.disk().list(directory)) {
            Matcher parts = NAME.matcher(name);
            if (parts.matches()) {
                found.merge(parts.group(2), Long.parseLong(parts.group(1)), Math::max);
            }
        }
        return () -> {
            written.putAll(found);
            hasReadNames = true;
            resume();
        };
    }

    private void write(FinalFile file, FinalDraft draft) {
        busy = true;
        archivist.read(
                () -> append(file, draft, file.next()),
                cause -> failed(cause instanceof IOException damage ? damage : bug(cause)));
    }

    private static Exception bug(Throwable cause) {
        return new IllegalStateException("a bug in the feature: " + cause, cause);
    }

    private void append(FinalFile file, FinalDraft draft, String lines) {
        onDisk(() -> {
            if (!lines.isEmpty()) {
                draft.append(lines);
                return () -> goOn(file, draft);
            }
            draft.finish();
            delete((subject, sequence) -> subject.equals(file.subject()) && sequence != file.sequence());
            return () -> {
                observer.finalFileMade(path(file));
                if (written.put(file.subject(), file.sequence()) != null) {
                    round.ifPresent(running -> running.renewed.add(file.subject()));
                }
                resume();
            };
        });
    }

    private void goOn(FinalFile file, FinalDraft draft) {
        world.partitionLoop().schedule(() -> write(file, draft), REST_NANOS);
    }

    private void resume() {
        busy = false;
        writeIfDue();
    }

    private void rest(long nanos) {
        busy = true;
        world.partitionLoop().schedule(this::resume, nanos);
    }

    /** Deletes files by their subjects and sequences. */
    private void delete(BiPredicate<String, Long> isUnwanted) throws IOException {
        for (String name : world.disk().list(directory)) {
            Matcher parts = NAME.matcher(name);
            if (parts.matches() && isUnwanted.test(parts.group(2), Long.parseLong(parts.group(1)))) {
                world.disk().delete(directory + "/" + name);
            }
        }
    }

    private String path(FinalFile file) {
        return directory + "/" + file.sequence() + "-" + file.subject() + ".gz";
    }

    private void onDisk(DiskWork work) {
        busy = true;
        world.readerLoop().execute(() -> {
            try {
                world.partitionLoop().execute(work.run());
            } catch (IOException | RuntimeException e) {
                world.partitionLoop().execute(() -> failed(e));
            }
        });
    }

    private void failed(Exception why) {
        observer.finalFileFailed(why);
        rest(PAUSE_NANOS);
    }
}
