package io.windlass.kernel.feature.contract;

import io.windlass.kernel.archive.Archive;
import io.windlass.kernel.archive.RowsToSeal;
import io.windlass.kernel.archive.SealedWriter;
import io.windlass.kernel.archive.Shape;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.kernel.table.Ageing;
import io.windlass.kernel.table.Naming;
import io.windlass.kernel.table.PossiblyArchivedKey;
import io.windlass.kernel.table.RowNotFetchedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Evicts nearly all rows of ageing tables from memory, and fetches those that a command names. */
public final class Aged {
    private static final int NEWEST = 2;
    private static final int IN_FILE = 3;

    private final Ageing ageing;
    private final Archive archive = new Archive(new SimulatedDisk(() -> 0), "partitions/1", () -> 1L << 40);

    /** Begins without files. */
    public Aged(Ageing ageing) {
        this.ageing = ageing;
    }

    /** Writes the files that are due, which invalidates all rows fetched earlier. */
    public void age() {
        ageing.mark(IN_FILE);
        try {
            Optional<RowsToSeal> due = ageing.due(Shape.SLIM_FORMAT);
            while (due.isPresent()) {
                SealedWriter writer = archive.writer(due.get());
                while (writer.step()) {
                    // Each step writes a part of the file.
                }
                ageing.sealed(writer.holding(), writer.filters());
                due = ageing.due(Shape.SLIM_FORMAT);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ageing.leave(NEWEST, Integer.MAX_VALUE);
        ageing.decided().clear();
        ageing.committed().clear();
    }

    /** The number of files. */
    public int files() {
        return ageing.holdings().size();
    }

    /** Fetches the rows that {@code names} asks for. */
    void fetch(Naming naming, Runnable names) {
        naming.clear();
        names.run();
        fetch(naming);
    }

    /** Repeats a reader of decided or committed rows until it lacks none. */
    public <T> T read(Naming naming, Supplier<T> reader) {
        while (true) {
            try {
                return reader.get();
            } catch (RowNotFetchedException missing) {
                fetch(naming);
            }
        }
    }

    /** Fetches the rows that are declared. */
    public void fetch(Naming naming) {
        for (PossiblyArchivedKey doubt : naming.doubts()) {
            try {
                Optional<long[]> row = archive.find(doubt.table(), doubt.hash(), doubt.time(), doubt.words());
                naming.answer(doubt, row);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
