package io.windlass.edge.locations;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.disk.LossMarks;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileCheck;
import io.windlass.kernel.scrub.RecordScan;
import io.windlass.kernel.spi.locations.Trails;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks, copies and recovers a whole {@link DayFile}. */
final class DayScans {
    private DayScans() {}

    /** Checks the records. The header says nothing that a reader needs. */
    static FileCheck check(ReadableDisk disk, String path) throws IOException {
        return RecordScan.check(disk, path, DayFile.LAYOUT, (record, at) -> {});
    }

    /** Copies a file that another process may append to, up to its last complete record. */
    static void copy(ReadableDisk disk, String path, CopyTarget target) throws IOException {
        Sink waiting = DayFile.header();
        RecordScan.check(disk, path, DayFile.LAYOUT, (record, at) -> {
                    if (waiting.length() >= FileCheck.STEP_BYTES) {
                        target.append(path, ByteBuffer.wrap(waiting.toBytes()));
                        waiting.clear();
                    }
                    waiting.raw(record.array(), record.arrayOffset(), record.arrayOffset() + record.limit());
                })
                .finish();
        target.append(path, ByteBuffer.wrap(waiting.toBytes()));
    }

    /** Cuts off a torn end, drops damaged records, and returns the offset of each subject's last record. */
    static Map<Id128, Long> recover(Path file) throws IOException {
        Map<Id128, Long> last = new HashMap<>();
        try (DayFile day = DayFile.open(file)) {
            RecordScan scan = new RecordScan(FileView.open(file), DayFile.LAYOUT)
                    .readAll((record, at) -> last.put(DayFile.decode(record).thing(), at));
            if (!scan.isDamaged()) {
                day.truncate(scan.end());
                return last;
            }
        }
        LossMarks.add(file);
        last.clear();
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        Files.deleteIfExists(draft);
        try (DayFile sound = DayFile.open(draft)) {
            new RecordScan(FileView.open(file), DayFile.LAYOUT).readAll((record, at) -> {
                DayFile.Entry entry = DayFile.decode(record);
                List<Trails.Location> steps = new ArrayList<>();
                while (entry.steps().remaining() > 0) {
                    steps.add(DayFile.step(entry.steps()));
                }
                last.put(
                        entry.thing(), sound.add(entry.thing(), last.getOrDefault(entry.thing(), DayFile.NONE), steps));
            });
            sound.sync();
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        return last;
    }
}
