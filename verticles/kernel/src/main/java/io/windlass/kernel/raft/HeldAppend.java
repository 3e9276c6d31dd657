package io.windlass.kernel.raft;

import io.microraft.model.message.AppendEntriesRequest;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Holds back one append while the partition's backlog is full. The leader sends no further entries until it has the
 * response, see {@link Inflights}. Its heartbeats are answered meanwhile, so that it keeps its majority.
 *
 * <p>Used on the Raft loop.
 */
final class HeldAppend {
    private static final long LOOK_NANOS = 2_000_000L;

    private final RaftTasks tasks;
    private final Notices notices;
    private final Appends appends;
    private final Consumer<AppendEntriesRequest> library;
    private Optional<AppendEntriesRequest> held = Optional.empty();

    /** Passes requests on to {@code library}. */
    HeldAppend(RaftTasks tasks, Notices notices, Appends appends, Consumer<AppendEntriesRequest> library) {
        this.tasks = tasks;
        this.notices = notices;
        this.appends = appends;
        this.library = library;
    }

    void take(AppendEntriesRequest append) {
        if (held.isPresent()) {
            held = Optional.of(merged(held.get(), append));
            library.accept(appends.heartbeat(append));
        } else if (notices.isFull()) {
            held = Optional.of(append);
            tasks.after(LOOK_NANOS, this::release);
        } else {
            library.accept(appends.withoutApplied(append));
        }
    }

    /** Keeps the waiting entries, under the number whose response the leader awaits now. */
    private static AppendEntriesRequest merged(AppendEntriesRequest older, AppendEntriesRequest newer) {
        if (newer.getTerm() != older.getTerm()) {
            return newer.getTerm() > older.getTerm() ? newer : older;
        }
        if (!newer.getLogEntries().isEmpty() || older.getLogEntries().isEmpty()) {
            return newer;
        }
        return Appends.numbered(
                older, Math.max(older.getFlowControlSequenceNumber(), newer.getFlowControlSequenceNumber()));
    }

    private void release() {
        if (notices.isFull()) {
            tasks.after(LOOK_NANOS, this::release);
            return;
        }
        AppendEntriesRequest append = held.orElseThrow();
        held = Optional.empty();
        library.accept(appends.withoutApplied(append));
    }
}
