package io.windlass.kernel.snapshot;

import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.table.CutPart;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Writes one snapshot in small steps, so that other work on the reader's loop can run in between.
 * Deleting an old snapshot takes one step per file.
 *
 * <pre>
 *   remove others -> part 0 -> ... -> part n -> manifest -> remove others
 * </pre>
 */
public final class SnapshotWriter {
    /** A smaller snapshot may use the disk's reserve at any depth. */
    private static final long LARGE_BYTES = 1 << 20;

    private final Snapshots snapshots;
    private final SnapshotStore files;
    private final Snapshots.Subject subject;
    private final long sequence;
    private final DiskPressure tolerated;
    private List<CutPart> parts = List.of();
    private Iterator<CutPart> left = parts.iterator();
    private Optional<PartWriter> open = Optional.empty();
    private Iterator<String> unwanted = Collections.emptyIterator();
    private Manifest manifest;
    private boolean isBegun;
    private boolean isWritten;
    private boolean isLarge;

    SnapshotWriter(Snapshots snapshots, SnapshotStore files, Snapshots.Subject subject, DiskPressure tolerated) {
        this.tolerated = tolerated;
        this.snapshots = snapshots;
        this.files = files;
        this.subject = subject;
        this.sequence = subject.moment().sequence();
    }

    /** The sequence it is made at. */
    public long sequence() {
        return sequence;
    }

    /** Bytes of parts written so far. */
    public long bytes() {
        return manifest == null ? 0 : manifest.bytes();
    }

    /** Takes the next step; false when nothing is left to do. */
    public boolean step() throws IOException {
        try {
            return stepOn();
        } catch (IOException | RuntimeException e) {
            if (open.isPresent()) {
                open.get().close();
            }
            throw e;
        }
    }

    private boolean stepOn() throws IOException {
        if (!isBegun) {
            isBegun = true;
            return begin();
        }
        if (unwanted.hasNext()) {
            files.remove(unwanted.next());
            return unwanted.hasNext() || !isWritten;
        }
        if (manifest == null) {
            prepare();
            return true;
        }
        if (isLarge && files.pressure().compareTo(tolerated) > 0) {
            abandon();
        }
        if (open.isPresent()) {
            writeOn(open.get());
            return true;
        }
        if (left.hasNext()) {
            open = Optional.of(files.writer(sequence, manifest.parts().size(), left.next()));
            return true;
        }
        snapshots.write(manifest);
        isWritten = true;
        unwanted = snapshots.unwanted().iterator();
        return unwanted.hasNext();
    }

    private boolean begin() throws IOException {
        if (snapshots.has(sequence)) {
            return false;
        }
        snapshots.begun(sequence);
        unwanted = snapshots.unwanted().iterator();
        return true;
    }

    private void writeOn(PartWriter part) throws IOException {
        if (!part.step()) {
            manifest.parts().add(part.written());
            open = Optional.empty();
        }
    }

    private void prepare() throws IOException {
        parts = subject.cut().drain();
        long bytes = parts.stream().mapToLong(CutPart::bytes).sum();
        if (!files.hasRoom(bytes)) {
            throw new IOException("no space for a snapshot of " + bytes + " bytes");
        }
        isLarge = bytes >= LARGE_BYTES;
        manifest = snapshots.manifest(subject);
        left = parts.iterator();
    }

    private void abandon() throws IOException {
        for (String name : snapshots.unwanted()) {
            files.remove(name);
        }
        throw new IOException("no space for a snapshot beside the reserve of the ledger (disk.reserve.bytes)");
    }
}
