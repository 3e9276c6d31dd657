package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.feature.FinalFile;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.PartitionPorts;
import java.io.IOException;
import java.util.OptionalLong;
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
 * <p>The file names are the only record of progress: writing resumes after the highest sequence
 * among them, so a new disk gets all files again. The source rows are retained.
 */
final class FinalFiles {
    private static final Pattern NAME = Pattern.compile("([0-9]{1,18})-(.+)\\.gz");

    /** The pause between two pieces, which lets other work run on both loops. */
    private static final long REST_NANOS = 1_000_000;

    /** The delay before a retry after a failure, typically a full disk. */
    private static final long PAUSE_NANOS = 10_000_000_000L;

    private final PartitionPorts world;
    private final String directory;
    private final FeatureStates hosts;
    private final Archivist archivist;
    private final PartitionObserver observer;

    /** The newest event that has its file; unknown until the names have been read. */
    private OptionalLong written = OptionalLong.empty();

    private boolean busy;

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
        if (written.isEmpty()) {
            onDisk(this::readNames);
            return;
        }
        attempt(() -> hosts.finalFile(written.getAsLong()).ifPresent(this::write));
    }

    /** Writes a damaged file and the later ones again, unless one is being written. */
    void rewrite(String path) {
        Matcher parts = NAME.matcher(path.substring(directory.length() + 1));
        if (!busy && parts.matches()) {
            wrote(Long.parseLong(parts.group(1)) - 1);
        }
    }

    /** Runs {@code work}; an exception in the feature fails only this file. */
    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            busy = true;
            failed(bug(e));
        }
    }

    private void write(FinalFile file) {
        write(file, new FinalDraft(world.disk(), path(file), file.bytes()));
    }

    private Runnable readNames() throws IOException {
        long newest = 0;
        for (String name : world.disk().list(directory)) {
            Matcher parts = NAME.matcher(name);
            if (parts.matches()) {
                newest = Math.max(newest, Long.parseLong(parts.group(1)));
            }
        }
        long found = newest;
        return () -> wrote(found);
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
            removeOlder(file);
            return () -> {
                observer.finalFileMade(path(file));
                wrote(file.sequence());
            };
        });
    }

    private void goOn(FinalFile file, FinalDraft draft) {
        world.partitionLoop().schedule(() -> write(file, draft), REST_NANOS);
    }

    private void wrote(long sequence) {
        written = OptionalLong.of(sequence);
        busy = false;
        writeIfDue();
    }

    private void removeOlder(FinalFile file) throws IOException {
        for (String name : world.disk().list(directory)) {
            Matcher parts = NAME.matcher(name);
            if (parts.matches()
                    && parts.group(2).equals(file.subject())
                    && Long.parseLong(parts.group(1)) < file.sequence()) {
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
        world.partitionLoop()
                .schedule(
                        () -> {
                            busy = false;
                            writeIfDue();
                        },
                        PAUSE_NANOS);
    }
}
