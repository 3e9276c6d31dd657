package io.windlass.kernel.log;

import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Reads consecutive {@link KeptFiles}, verifying each frame, and writes the chosen events as one
 * file. Confined to one thread.
 */
public final class KeptRewrite implements Closeable {
    private static final int STEP_BYTES = 256 << 10;

    private final LogReader reader;
    private final History index;
    private final List<KeptFiles.Entry> sources;
    private final long name;
    private final Sieve sieve;
    private final KeptWriter writer;
    private int source;
    private long nextRead;
    private boolean hasEvents;

    /** Chooses the events of a frame that stay. */
    @FunctionalInterface
    public interface Sieve {
        /** Keeps every event. */
        Sieve ALL = frame ->
                List.of(new Run(frame.header().firstSequence(), frame.header().count(), frame.payload()));

        /** The runs that stay, in order. */
        List<Run> sift(LogReader.Frame frame);
    }

    /** Consecutive encoded events. */
    public record Run(long firstSequence, int count, byte[] events) {}

    /** Receives the file piece by piece. */
    @FunctionalInterface
    public interface Output {
        void append(ByteBuffer piece) throws IOException;
    }

    /** Prepares the file {@code name} from {@code sources}, which follow each other. */
    public KeptRewrite(LogReader reader, List<KeptFiles.Entry> sources, long name, Sieve sieve, Output output) {
        this.reader = reader;
        this.index = new KeptFiles(KeptFiles.NONE.logStart(), 0, sources).index();
        this.sources = sources;
        this.name = name;
        this.sieve = sieve;
        this.nextRead = sources.get(0).first();
        this.writer = new KeptWriter(reader.settings().partition(), name, nextRead, output);
    }

    /** Prepares the copy of one file. */
    public static KeptRewrite copy(ReadableDisk disk, LogSettings log, KeptFiles.Entry file, CopyTarget target) {
        String path = KeptFiles.beside(log).path(file.name());
        return new KeptRewrite(
                KeptFiles.reader(disk, log),
                List.of(file),
                file.name(),
                Sieve.ALL,
                piece -> target.append(path, piece));
    }

    /** Takes the next step; false when the output is complete. */
    public boolean step() throws IOException {
        for (int read = 0; read < STEP_BYTES && source < sources.size(); ) {
            read += readFrame();
        }
        if (source < sources.size()) {
            return true;
        }
        writer.dropUntil(end());
        return false;
    }

    /** Whether any event has stayed. */
    public boolean hasEvents() {
        return hasEvents;
    }

    /** The complete file's entry in the catalog. */
    public KeptFiles.Entry entry(long neededBytes) {
        return new KeptFiles.Entry(name, sources.get(0).first(), end(), writer.bytes(), neededBytes);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private long end() {
        return sources.get(sources.size() - 1).end();
    }

    private int readFrame() throws IOException {
        KeptFiles.Entry file = sources.get(source);
        nextRead = Math.max(nextRead, file.first());
        History.Mark start = History.start(new History.Begin(file.name(), file.first()));
        LogReader.Frame frame = reader.read(index, start, nextRead);
        if (frame.payload().length > 0) {
            for (Run run : sieve.sift(frame)) {
                writer.add(run, frame.header().timeNanos());
                hasEvents = true;
            }
        }
        nextRead = frame.header().firstSequence() + frame.header().count();
        source += nextRead >= file.end() ? 1 : 0;
        return frame.header().length();
    }
}
