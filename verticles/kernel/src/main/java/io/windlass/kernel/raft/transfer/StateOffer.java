package io.windlass.kernel.raft.transfer;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.log.History;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import io.windlass.kernel.snapshot.Loaded;
import io.windlass.kernel.snapshot.SnapshotListing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files that make a replica: a state snapshot and the log that is kept, up to a committed
 * entry. Names are relative to the log's directory and begin with a slash.
 *
 * @param index the last entry of the log
 * @param term its term
 * @param record the donor's record, for its two snapshot positions
 * @param manifestName the name of the snapshot's manifest
 * @param manifest its content
 * @param catalog the content of the catalog of kept files; no bytes if there is none
 * @param items all other files, the shortest-lived first
 */
public record StateOffer(
        long index,
        int term,
        ReplicaRecord record,
        String manifestName,
        byte[] manifest,
        byte[] catalog,
        List<Item> items) {
    /**
     * Stands in place of the name of an item, before the catalog, which older nodes do not know.
     */
    private static final String CATALOG = "";

    /** The first {@code bytes} of a file. */
    record Item(String name, long bytes) {}

    /** Lists a member's files; empty if snapshots or segments have changed since {@code end}. */
    static Optional<StateOffer> of(ReadableDisk disk, LogSettings log, CommittedEnd end) throws IOException {
        Optional<SnapshotListing> found = SnapshotListing.newest(disk, log, end.index());
        if (found.isEmpty() || end.record().newer().index() > end.index()) {
            return Optional.empty();
        }
        SnapshotListing snapshot = found.get();
        long first = snapshot.from().segments().get(0);
        KeptFiles kept = KeptFiles.load(disk, log);
        if (first > end.record().older().index() + 1 || kept.logStart().segment() > first) {
            return Optional.empty();
        }
        List<String> paths = new ArrayList<>(snapshot.paths());
        log.segments(disk).stream()
                .filter(segment -> first <= segment && segment < end.next().segment())
                .forEach(segment -> paths.add(log.path(segment)));
        int prefix = log.directory().length();
        List<Item> items = new ArrayList<>();
        for (String path : paths) {
            items.add(item(disk, path, prefix));
        }
        items.add(new Item(
                log.path(end.next().segment()).substring(prefix), end.next().offset()));
        for (KeptFiles.Entry file : kept.files()) {
            items.add(item(disk, KeptFiles.beside(log).path(file.name()), prefix));
        }
        byte[] catalog = kept.exist() ? kept.encode() : new byte[0];
        String name = snapshot.manifestPath().substring(prefix);
        return Optional.of(
                new StateOffer(end.index(), end.term(), end.record(), name, snapshot.manifest(), catalog, items));
    }

    private static Item item(ReadableDisk disk, String path, int prefix) throws IOException {
        try (DiskReader file = disk.reader(path)) {
            return new Item(path.substring(prefix), file.bytes());
        }
    }

    byte[] encode() {
        Sink sink = new Sink(1 << 12).u64(index).u32(term).blob(record.encode());
        sink.text(manifestName).u32(manifest.length).raw(manifest);
        items.forEach(item -> sink.text(item.name()).u64(item.bytes()));
        if (catalog.length > 0) {
            sink.text(CATALOG).raw(catalog);
        }
        return sink.toBytes();
    }

    static StateOffer decode(byte[] bytes) throws IOException {
        Source source = new Source(bytes);
        long index = source.u64();
        int term = source.u32();
        ReplicaRecord record = ReplicaRecord.decode("of the donor", source.blob());
        String manifestName = source.text();
        byte[] manifest = source.raw(source.u32());
        byte[] catalog = {};
        List<Item> items = new ArrayList<>();
        while (source.remaining() > 0) {
            String name = source.text();
            if (name.equals(CATALOG)) {
                catalog = source.raw(source.remaining());
            } else {
                items.add(new Item(name, source.u64()));
            }
        }
        return new StateOffer(index, term, record, manifestName, manifest, catalog, items);
    }

    /** The segments up to a snapshot, in the form of kept files. */
    private static List<KeptFiles.Entry> asKeptFiles(Loaded snapshot) {
        List<KeptFiles.Entry> segments = new ArrayList<>();
        List<History.Begin> begins = snapshot.segments();
        for (int i = 0; i < begins.size(); i++) {
            long end = i + 1 < begins.size()
                    ? begins.get(i + 1).firstSequence()
                    : snapshot.from().sequence() + 1;
            segments.add(
                    new KeptFiles.Entry(begins.get(i).segment(), begins.get(i).firstSequence(), end, 0, 0));
        }
        return segments;
    }

    /** The files that overlap {@code file}. The donor has dropped the earlier events that none of them has. */
    List<KeptFiles.Entry> sourcesOf(KeptFiles.Entry file, KeptFiles kept) throws IOException {
        Loaded snapshot = Loaded.decode(manifest());
        List<KeptFiles.Entry> sources = new ArrayList<>(kept.files());
        sources.addAll(asKeptFiles(snapshot));
        sources.removeIf(one -> one.end() <= file.first() || one.first() >= file.end());
        if (sources.isEmpty() || snapshot.from().sequence() + 1 < file.end()) {
            throw new IOException("it lacks these events");
        }
        return sources;
    }
}
