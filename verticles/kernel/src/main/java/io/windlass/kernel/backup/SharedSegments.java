package io.windlass.kernel.backup;

import io.windlass.kernel.log.History;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.snapshot.Loaded;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The first segments of a log that an earlier backup has as they are, so that old history is not
 * read again.
 *
 * <p>Both must cut the log at the same entries, and have the same frame right after the last of
 * them. A frame has a time in nanoseconds and a checksum, so equal frames have equal histories,
 * also after a restore has used the indexes again.
 */
record SharedSegments(ReadableDisk disk, LogSettings log, EarlierCopy earlier) {
    /** The earlier backup may end before the first event of its last segment. */
    private static final int ATTEMPTS = 2;

    /**
     * Adopts the shared segments from {@code first} on, before the newest one of a snapshot.
     *
     * @return the segment with which the copy goes on; empty if none was adopted
     */
    Optional<History.Begin> adopt(long first, Loaded snapshot) throws IOException {
        List<SealedSegment> alike = cutAlike(first, snapshot.from().index());
        Map<Long, History.Begin> begins = new HashMap<>();
        snapshot.segments().forEach(begin -> begins.put(begin.segment(), begin));
        int attempts = 0;
        for (int count = alike.size(); count > 0 && attempts < ATTEMPTS; count--) {
            History.Begin next = begins.get(alike.get(count - 1).last() + 1);
            if (next != null) {
                attempts++;
                if (beginsAlike(next)) {
                    alike.subList(0, count).forEach(one -> earlier.adopt(log.path(one.first())));
                    return Optional.of(next);
                }
            }
        }
        return Optional.empty();
    }

    private List<SealedSegment> cutAlike(long first, long commitIndex) throws IOException {
        NavigableSet<Long> theirs = new TreeSet<>(log.segments(earlier.disk()));
        List<SealedSegment> alike = new ArrayList<>();
        long next = first;
        for (SealedSegment own : SealedSegment.list(disk, log, commitIndex)) {
            if (own.first() == next
                    && theirs.contains(next)
                    && Objects.equals(theirs.higher(next), own.last() + 1)
                    && earlier.isWhole(log.path(next))) {
                alike.add(own);
                next = own.last() + 1;
            }
        }
        return alike;
    }

    private boolean beginsAlike(History.Begin begin) {
        History index = new History();
        index.restore(List.of(begin));
        try (LogReader own = new LogReader(disk, log);
                LogReader theirs = new LogReader(earlier.disk(), log)) {
            LogReader.Frame one = own.read(index, History.start(begin), begin.firstSequence());
            LogReader.Frame other = theirs.read(index, History.start(begin), begin.firstSequence());
            return one.header().equals(other.header()) && Arrays.equals(one.payload(), other.payload());
        } catch (IOException unreadable) {
            // The copy reads these segments then, and names what is wrong with them.
            return false;
        }
    }
}
