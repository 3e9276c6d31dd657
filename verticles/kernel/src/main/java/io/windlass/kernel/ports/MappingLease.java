package io.windlass.kernel.ports;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the mappings of some slices alive, also after their files are closed or deleted.
 * The one who creates it closes it when a socket has taken the slices. Any thread.
 */
public final class MappingLease implements AutoCloseable {
    private final List<FileMapping> held = new ArrayList<>();
    private int room;

    /** A lease for a limited number of slices; with 0, readers copy everything. */
    public MappingLease(int slicesMax) {
        this.room = slicesMax;
    }

    /** Retains the mapping of one slice; false if the lease is full or closed. */
    public synchronized boolean tryHold(FileMapping mapping) {
        if (room == 0) {
            return false;
        }
        room--;
        if (!held.contains(mapping)) {
            mapping.retain();
            held.add(mapping);
        }
        return true;
    }

    /** Whether it may be keeping the disk space of a deleted file. */
    public synchronized boolean holdsClosedFile() {
        return held.stream().anyMatch(FileMapping::isClosed);
    }

    @Override
    public synchronized void close() {
        room = 0;
        held.forEach(FileMapping::release);
        held.clear();
    }
}
