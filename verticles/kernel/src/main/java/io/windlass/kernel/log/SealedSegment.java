package io.windlass.kernel.log;

import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A segment that never changes again: another one follows it, and all of its entries have
 * committed.
 *
 * @param first the index of its first entry, which names it
 * @param last the index of its last entry
 * @param isArchived whether its file is in the archive
 */
public record SealedSegment(long first, long last, boolean isArchived) {
    /** The sealed segments of a log that has committed up to an index, the oldest first. */
    public static List<SealedSegment> list(ReadableDisk disk, LogSettings log, long commitIndex) throws IOException {
        Set<Long> plain = Set.copyOf(log.plainSegments(disk));
        List<SealedSegment> sealed = new ArrayList<>();
        long previous = 0;
        for (long next : log.segments(disk)) {
            if (next > commitIndex + 1 || (plain.contains(next) && log.isBlank(disk, next))) {
                continue;
            }
            if (previous > 0) {
                sealed.add(new SealedSegment(previous, next - 1, !plain.contains(previous)));
            }
            previous = next;
        }
        return sealed;
    }

    /** The same segment in the archive. */
    public SealedSegment archived() {
        return new SealedSegment(first, last, true);
    }

    /** The path of its file. */
    public String path(LogSettings log) {
        return isArchived ? log.archivePath(first) : log.path(first);
    }
}
