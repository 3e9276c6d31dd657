package io.windlass.kernel.raft;

import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.windlass.base.check.Invariant;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.SegmentedLog;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.raft.messages.FrameOperation;
import io.windlass.kernel.raft.messages.Tail;
import io.windlass.kernel.raft.replica.DiskStep;
import io.windlass.kernel.raft.replica.GroupMembers;
import io.windlass.kernel.raft.replica.LogPosition;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The library's store over our log. The first error is reported and latched: every later call
 * fails, because the library itself would log it and go on.
 *
 * <p>The library expects {@link #flush} to block, but the sync comes with the end of the round. Until then the replica
 * is frozen: the current task runs to its end, its messages and notices are held, and no other task begins.
 */
final class FrameStore implements RaftStore {
    private final Library library;
    private final Clock clock;
    private final Notices notices;
    private final String directory;
    private final SegmentedLog log;
    private final Tail tail;
    private final LongSupplier commitIndex;
    private final Consumer<Throwable> onError;
    private ReplicaRecord saved;
    private long unsyncedBytes;
    private boolean failed;

    FrameStore(
            Library library,
            Notices notices,
            SegmentedLog log,
            Tail tail,
            ReplicaRecord saved,
            LongSupplier commitIndex,
            Consumer<Throwable> onError) {
        this.library = library;
        this.clock = library.world().clock();
        this.notices = notices;
        this.directory = library.settings().log().directory();
        this.log = log;
        this.tail = tail;
        this.saved = saved;
        this.commitIndex = commitIndex;
        this.onError = onError;
    }

    /** The record as it was saved last. */
    ReplicaRecord saved() {
        return saved;
    }

    /** Makes the log independent of the journal, so that its files may be replaced. */
    void checkpoint() throws IOException {
        guarded(log::checkpoint);
    }

    /** Saves who founded the group. */
    void found(GroupMembers founders) throws IOException {
        save(saved.withFounders(founders));
    }

    /** This replica's own id was saved when its directory was formatted. */
    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState local) {
        Invariant.hold(
                local.getLocalEndpoint().getId().equals(saved.member()),
                "the library has another id for this replica than its record");
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
        Invariant.hold(
                GroupMembers.of(members).equals(saved.founders().asOf(0)),
                "the library has other founders than the record");
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState term) throws IOException {
        String vote =
                term.getVotedFor() == null ? "" : term.getVotedFor().getId().toString();
        save(saved.withTerm(term.getTerm(), vote));
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) throws IOException {
        guarded(() -> {
            for (LogEntry entry : entries) {
                append(entry);
            }
        });
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) throws IOException {
        // The position must not be durable before its frame is.
        guarded(log::flush);
        long sequence = (Long) chunk.getOperation();
        GroupMembers members = GroupMembers.of(chunk.getGroupMembersView());
        save(saved.withSnapshot(new LogPosition(chunk.getIndex(), chunk.getTerm(), sequence, members)));
        log.forgetUntil(saved.older().index());
        guarded(() -> tail.forgetUntil(saved.older().index()));
    }

    @Override
    public void truncateLogEntriesFrom(long index) throws IOException {
        tail.truncateFrom(index);
        guarded(() -> log.truncateFrom(index));
    }

    /** Nothing that was committed is deleted: only the library's logical start moves. */
    @Override
    public void truncateLogEntriesUntil(long index) {}

    /** A snapshot position is replaced by the next one, it has no file of its own. */
    @Override
    public void deleteSnapshotChunks(long index, int count) {}

    @Override
    public void flush() throws IOException {
        guarded(() -> {
            long started = clock.monotonicNanos();
            library.tasks().pause();
            library.link().hold();
            notices.hold();
            library.rounds()
                    .sync(
                            log,
                            failure -> library.tasks()
                                    .resume(() -> failure.ifPresentOrElse(onError, () -> synced(started))));
        });
    }

    private void synced(long started) {
        tail.flushed();
        library.link().release();
        notices.release();
        if (unsyncedBytes > 0) {
            long bytes = unsyncedBytes;
            long nanos = clock.monotonicNanos() - started;
            unsyncedBytes = 0;
            library.disk().synced(nanos);
            notices.addUnhurried(listener -> listener.synced(bytes, nanos));
        }
    }

    private void append(LogEntry entry) throws IOException {
        FrameOperation operation = FrameOperation.of(entry);
        LogFrameHeader header = operation.headerFor(entry.getIndex(), entry.getTerm(), commitIndex.getAsLong());
        operation.stored(header, log.append(header, operation.payload()));
        tail.add(operation);
        unsyncedBytes += header.length();
    }

    private void save(ReplicaRecord next) throws IOException {
        guarded(() -> {
            next.save(library.world().disk(), directory);
            saved = next;
        });
    }

    private void guarded(DiskStep step) throws IOException {
        if (failed) {
            throw new IOException("the log has failed before");
        }
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            failed = true;
            onError.accept(e);
            throw e;
        }
    }
}
