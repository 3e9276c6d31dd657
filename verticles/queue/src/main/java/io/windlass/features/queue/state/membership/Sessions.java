package io.windlass.features.queue.state.membership;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.rule.Deadlines;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The sessions of the members, in the memory of a replica. Only the leader hears heartbeats, so a new leader grants
 * everyone a fresh session. A waiting member has none, and cannot time out. Used on the partition's loop.
 */
public final class Sessions implements RecordFollower<RosterEntry> {
    private static final int SESSION_BYTES = 160;

    private final Map<Id128, Session> byEntry = new HashMap<>();
    private final TreeSet<Session> byEnd =
            new TreeSet<>(Comparator.comparingLong(Session::endsAtNanos).thenComparingInt(Session::row));

    /** The session of the row that left last. A row that changes or moves enters again at once. */
    private Optional<Session> leaving = Optional.empty();

    private long ledSinceNanos;

    private record Session(Id128 entry, int row, long heardAtNanos, long timeoutNanos) {
        long endsAtNanos() {
            return heardAtNanos + timeoutNanos;
        }
    }

    /** This replica has become the leader. */
    public void lead(long nowNanos) {
        ledSinceNanos = nowNanos;
        List.copyOf(byEnd).forEach(session -> renew(session.entry, nowNanos));
    }

    public long ledSinceNanos() {
        return ledSinceNanos;
    }

    /** Starts the session of a member again, if it has one. */
    public void renew(Id128 entry, long nowNanos) {
        remove(entry)
                .ifPresent(old ->
                        add(new Session(entry, old.row, Math.max(old.heardAtNanos, nowNanos), old.timeoutNanos)));
    }

    /** Whether a member has timed out. A replay has heard no more than the leader, and so confirms its decision. */
    public boolean hasEnded(RosterEntry decided, long nowNanos) {
        return !decided.isWaiting() && endsAtNanos(decided) <= nowNanos;
    }

    public long endsAtNanos(RosterEntry entry) {
        return heardAtNanos(entry, Optional.ofNullable(byEntry.get(entry.id())))
                + entry.times().sessionNanos();
    }

    /** The entries of up to {@code limit} members that have timed out. */
    public List<Id128> due(Deadlines deadlines, int limit) {
        return byEnd.stream()
                .takeWhile(session -> deadlines.isDue(session.endsAtNanos()))
                .limit(limit)
                .map(Session::entry)
                .toList();
    }

    @Override
    public void leaves(int row, RosterEntry entry) {
        leaving = remove(entry.id());
    }

    @Override
    public void enters(int row, RosterEntry entry) {
        if (!entry.isWaiting()) {
            Optional<Session> before = leaving.filter(session -> session.entry.equals(entry.id()));
            add(new Session(
                    entry.id(), row, heardAtNanos(entry, before), entry.times().sessionNanos()));
        }
    }

    @Override
    public long memoryBytes() {
        return (long) byEntry.size() * SESSION_BYTES;
    }

    private static long heardAtNanos(RosterEntry entry, Optional<Session> known) {
        return Math.max(entry.heardAtNanos(), known.map(Session::heardAtNanos).orElse(0L));
    }

    private void add(Session session) {
        byEntry.put(session.entry, session);
        byEnd.add(session);
    }

    private Optional<Session> remove(Id128 entry) {
        Optional<Session> session = Optional.ofNullable(byEntry.remove(entry));
        session.ifPresent(byEnd::remove);
        return session;
    }
}
