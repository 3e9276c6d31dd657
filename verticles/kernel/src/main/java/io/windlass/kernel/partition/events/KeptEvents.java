package io.windlass.kernel.partition.events;

import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.History;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.query.BorrowedEvent;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Reads the events from before the start of the log. Confined to the history loop. */
final class KeptEvents {
    private final ReadableDisk disk;
    private final LogSettings log;
    private final EventCodec codec;
    private Optional<Opened> opened = Optional.empty();

    private record Opened(History index, LogReader files, EventReader events) {}

    KeptEvents(ReadableDisk disk, LogSettings log, EventCodec codec) {
        this.disk = disk;
        this.log = log;
        this.codec = codec;
    }

    /** As {@link EventReader#readOn}; it finds nothing where events were dropped. */
    EventReader.Row readOn(long sequence, int max, IntPredicate isSkipped) throws IOException {
        if (opened.isPresent()) {
            try {
                return read(sequence, max, isSkipped);
            } catch (DamagedLogException e) {
                // A repair may have replaced the file since it was opened.
                close();
            }
        }
        return read(sequence, max, isSkipped);
    }

    /** As {@link EventReader#borrow}, once a read has opened the files. */
    Optional<BorrowedEvent> borrow(long sequence) throws IOException {
        if (opened.isEmpty() || opened.get().index.before(sequence).place().segment() == 0) {
            return Optional.empty();
        }
        try {
            return opened.get().events.borrow(opened.get().index, sequence);
        } catch (DamagedLogException e) {
            // The read that follows opens the files anew.
            return Optional.empty();
        }
    }

    private EventReader.Row read(long sequence, int max, IntPredicate isSkipped) throws IOException {
        if (opened.isEmpty()) {
            History index = KeptFiles.load(disk, log).index();
            LogReader files = KeptFiles.reader(disk, log);
            opened = Optional.of(new Opened(index, files, new EventReader(files, codec, 0)));
        }
        History index = opened.get().index;
        return index.before(sequence).place().segment() == 0
                ? new EventReader.Row(List.of(), sequence + 1)
                : opened.get().events.readOn(index, sequence, max, isSkipped);
    }

    /** Closes the files. The next read begins with the catalog. */
    void close() throws IOException {
        Optional<Opened> closing = opened;
        opened = Optional.empty();
        if (closing.isPresent()) {
            closing.get().files.close();
        }
    }
}
