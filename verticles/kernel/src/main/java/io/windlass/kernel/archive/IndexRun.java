package io.windlass.kernel.archive;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * The index of consecutive sealed files: a filter and, after a merge, entries that map each hash to its file.
 *
 * @param id names its files and salts their checksums; {@link #IN_MEMORY} if it has none
 * @param first the number of the first sealed file
 * @param end the number after the last; entries of later files are void
 * @param times the time range of its ids
 * @param keys the number of its keys
 * @param stale the number of keys that have expired since; all of them if the run is damaged
 */
record IndexRun(
        long id, int first, int end, IdTimes times, long keys, long stale, boolean hasEntries, BlockedFilter filter) {
    static final long IN_MEMORY = 0;

    /** False only if the key with this hash and time is not in this run. */
    boolean mayHold(long hash, long time) {
        return times.has(time) && filter.mayHold(hash);
    }

    boolean isStored() {
        return id != IN_MEMORY;
    }

    boolean covers(int file) {
        return file >= first && file < end;
    }

    /** Whether it should be built again from the sealed files. */
    boolean needsRebuild() {
        return stale > keys / 2;
    }

    IndexRun withStale(long more) {
        return new IndexRun(id, first, end, times, keys, Math.min(keys, stale + more), hasEntries, filter);
    }

    IndexRun withEnd(int newEnd, IdTimes more) {
        return new IndexRun(id, first, newEnd, times.with(more), keys, stale, hasEntries, filter);
    }

    IndexRun stored(long newId, long count, BlockedFilter content) {
        return new IndexRun(newId, first, end, times, count, stale, hasEntries, content);
    }

    void write(Sink sink) {
        sink.u64(id).u32(first).u32(end).u64(times.first()).u64(times.last());
        sink.u64(keys).u64(stale).u32(hasEntries ? 1 : 0).u64(filter.capacity());
    }

    /** Reads a run whose filter is not mapped yet. */
    static IndexRun read(Source source) {
        return new IndexRun(
                source.u64(),
                source.u32(),
                source.u32(),
                new IdTimes(source.u64(), source.u64()),
                source.u64(),
                source.u64(),
                source.u32() == 1,
                new BlockedFilter(source.u64()));
    }
}
