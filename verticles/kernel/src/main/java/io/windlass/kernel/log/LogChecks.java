package io.windlass.kernel.log;

import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileCheck;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The checks of the files of a log, by path. */
public final class LogChecks {
    /** Matches the directory of a log. */
    public static final String DIRECTORY = "(?:partitions/([0-9]{1,9})|placement/log)";

    private static final Pattern LOG = Pattern.compile(DIRECTORY);

    private LogChecks() {}

    /** The log that a file belongs to, for reading. The placement's has the number 0. */
    public static Optional<LogSettings> logOf(String path) {
        return LOG.matcher(path)
                .results()
                .findFirst()
                .map(found -> new LogSettings(
                        found.group(),
                        found.group(1) == null ? 0 : Integer.parseInt(found.group(1)),
                        Integer.MAX_VALUE,
                        FileCheck.STEP_BYTES,
                        0));
    }

    /** The number in the name of a segment or a kept file. */
    public static Optional<Long> segmentOf(String path) {
        return SegmentHeader.segmentOf(path.substring(path.lastIndexOf('/') + 1));
    }

    /** Checks every byte of a sealed segment, and the committed frames of the newest one. */
    public static FileCheck segment(ReadableDisk disk, String path) throws IOException {
        LogSettings log = logOf(path).orElseThrow();
        long first = segmentOf(path).orElseThrow();
        long committed = CommitHint.look(disk, log.directory());
        boolean isArchived = path.equals(log.archivePath(first));
        boolean isLeftOver = !isArchived && first > log.firstSegment(disk) && log.isBlank(disk, first);
        if (first > committed
                || isLeftOver
                || first < catalog(disk, log).logStart().segment()) {
            return FileCheck.DONE;
        }
        List<Long> plain = log.plainSegments(disk);
        for (long next : log.segments(disk)) {
            if (next > first && next <= committed + 1 && !(plain.contains(next) && log.isBlank(disk, next))) {
                SegmentScan scan = new SegmentScan(disk, log, new SealedSegment(first, next - 1, isArchived));
                return new FileCheck(scan::step, scan);
            }
        }
        SegmentScan scan = new SegmentScan(disk, log, new SealedSegment(first, committed, isArchived));
        return new FileCheck(() -> scan.step() && scan.nextIndex() <= committed, scan);
    }

    /** Checks a kept file, as long as the catalog names it. */
    public static FileCheck kept(ReadableDisk disk, String path) throws IOException {
        LogSettings log = logOf(path).orElseThrow();
        return catalog(disk, log)
                .find(segmentOf(path).orElseThrow())
                .map(file -> KeptRewrite.copy(disk, log, file, CopyTarget.NONE))
                .map(copy -> new FileCheck(copy::step, copy))
                .orElse(FileCheck.DONE);
    }

    /** Checks the catalog, which kept files must have. */
    public static FileCheck keptCatalog(ReadableDisk disk, String path) throws IOException {
        KeptFiles.load(disk, logOf(path).orElseThrow());
        return FileCheck.DONE;
    }

    /** The catalog, or none if it is damaged: its own check reports that. */
    public static KeptFiles catalog(ReadableDisk disk, LogSettings log) throws IOException {
        try {
            return KeptFiles.load(disk, log);
        } catch (DamagedLogException damaged) {
            return KeptFiles.NONE;
        }
    }
}
