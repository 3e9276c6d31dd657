package io.windlass.kernel.snapshot;

import io.windlass.kernel.archive.ArchiveCopy;
import io.windlass.kernel.archive.SealedFileInfo;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Copies the newest valid snapshot of a partition, which may be writing and deleting snapshots
 * concurrently.
 */
public final class SnapshotCopy {
    /** A node deletes a snapshot only when two newer ones exist, so a few attempts are enough. */
    private static final int ATTEMPTS = 5;

    private final SnapshotFiles files;
    private final int partition;
    private final CopyTarget target;
    private final ArchiveCopy archive;

    /** Prepares a copy of the snapshots that belong to {@code log}. */
    public SnapshotCopy(ReadableDisk disk, LogSettings log, CopyTarget target) {
        this.files = new SnapshotFiles(disk, log);
        this.partition = Lineage.root(log.partition());
        this.target = target;
        this.archive = new ArchiveCopy(disk, log.directory(), target);
    }

    /**
     * Copies the snapshot, manifest last. A snapshot that vanishes or is damaged leaves nothing in
     * the target.
     *
     * @return what was copied, or empty if there was none; then the whole log is the state
     */
    public Optional<Loaded> copy() throws IOException {
        return copyUpTo(Long.MAX_VALUE);
    }

    /** Like {@link #copy()}, for a snapshot without the events after {@code last}. */
    public Optional<Loaded> copyUpTo(long last) throws IOException {
        List<Long> tried = List.of();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            List<Long> sequences =
                    files.sequences().stream().filter(one -> one <= last).toList();
            if (sequences.equals(tried)) {
                return Optional.empty();
            }
            for (long sequence : sequences) {
                Optional<Manifest> copied = manifest(sequence);
                if (copied.isPresent() && copy(copied.get())) {
                    return copied.map(Loaded::of);
                }
            }
            tried = sequences;
        }
        return Optional.empty();
    }

    /**
     * Copies the parts first: a running node soon deletes them, but never deletes archive files.
     */
    private boolean copy(Manifest manifest) throws IOException {
        long sequence = manifest.last().sequence();
        for (int number = 0; number < manifest.parts().size(); number++) {
            Optional<byte[]> content = part(manifest, number);
            if (content.isEmpty()) {
                discard(sequence, number);
                return false;
            }
            target.append(files.partPath(sequence, number), ByteBuffer.wrap(content.get()));
        }
        if (!isSound(manifest.holdings())) {
            discard(sequence, manifest.parts().size());
            return false;
        }
        archive.copy(manifest.holdings());
        target.append(files.manifestPath(sequence), ByteBuffer.wrap(manifest.encode()));
        return true;
    }

    private void discard(long sequence, int parts) throws IOException {
        for (int copied = 0; copied < parts; copied++) {
            target.discard(files.partPath(sequence, copied));
        }
    }

    private boolean isSound(List<SealedFileInfo> holdings) {
        try {
            archive.check(holdings);
            return true;
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    /**
     * Reads a manifest; empty if it was deleted or is damaged, so that another snapshot is tried.
     */
    private Optional<Manifest> manifest(long sequence) {
        try {
            Manifest manifest = files.manifest(sequence);
            manifest.mustBe(partition, sequence);
            return Optional.of(manifest);
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private Optional<byte[]> part(Manifest manifest, int number) {
        try {
            return Optional.of(files.part(manifest, number));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
