package io.windlass.kernel.raft;

import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.windlass.kernel.log.LogFeed;
import io.windlass.kernel.log.LogFeed.Frames;
import io.windlass.kernel.ports.StoredFileException;
import io.windlass.kernel.raft.messages.AppendHead;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.messages.MessageWriter;
import io.windlass.kernel.raft.messages.Tail;
import io.windlass.kernel.raft.replica.Member;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Catches up members that lack entries MicroRaft no longer holds, by sending them from the log as
 * ordinary appends. MicroRaft sees only the acknowledgements.
 *
 * <p>A member that rejects an append reports its applied index. Applied entries are identical
 * everywhere, so MicroRaft receives this as a successful append up to that index.
 *
 * <p>Where the log ends, a member may lack what has gone. It is told so (EXPIRED, and the newest
 * index that it has), and begins a {@code StateTransfer}.
 *
 * <p>Used on the Raft loop.
 */
final class Supply {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    /**
     * A paused learner is looked at again with the next heartbeat, and may make up for the wait.
     */
    private static final long BURST_NANOS = 200_000_000L;

    private final String self;
    private final LogFeed feed;
    private final Tail tail;
    private final MessageWriter writer;
    private final Map<String, Long> matched = new HashMap<>();
    private final Inflights inflights = new Inflights();
    private final Library library;
    private final LongSupplier applied;
    private final Predicate<String> isVoter;

    /** The time from which a learner may be sent more. */
    private long restsUntilNanos;

    private int term;

    /** The entry after this index is known to have gone; -1 if none is. */
    private long expired = -1;

    /**
     * The truncation count at the last read. Starts at -1, since the feed may have been used
     * before.
     */
    private long truncationsSeen = -1;

    /**
     * @param self the id of this member
     * @param feed reads the log
     * @param applied the newest index that this member has applied
     */
    Supply(
            String self,
            LogFeed feed,
            Tail tail,
            MessageWriter writer,
            Library library,
            LongSupplier applied,
            Predicate<String> isVoter) {
        this.library = library;
        this.applied = applied;
        this.isVoter = isVoter;
        this.restsUntilNanos = library.world().clock().monotonicNanos();
        this.self = self;
        this.feed = feed;
        this.tail = tail;
        this.writer = writer;
    }

    /** Records a follower's match index in this leader's term. */
    void matched(AppendEntriesSuccessResponse response) {
        if (response.getTerm() != term) {
            term = response.getTerm();
            matched.clear();
        }
        String member = response.getSender().getId().toString();
        matched.merge(member, response.getLastLogIndex(), Math::max);
    }

    /**
     * Tells a member that reports less than it has acknowledged in this term (ACKNOWLEDGED term u32, index u64). The
     * rejection may just be late, so only the member can tell whether its disk has lost entries.
     */
    void remind(AppendEntriesFailureResponse refusal) {
        String member = refusal.getSender().getId().toString();
        long index = matched.getOrDefault(member, 0L);
        if (refusal.getTerm() == term && index >= refusal.getExpectedNextIndex()) {
            Envelope envelope = new Envelope(Envelope.Kind.ACKNOWLEDGED, self, member);
            send(member, List.of(envelope.open(12).u32(term).u64(index).toBytes()));
        }
    }

    /** Converts a rejection into a success up to the follower's applied index. */
    AppendEntriesSuccessResponse translated(AppendEntriesFailureResponse refusal) {
        return MODELS.createAppendEntriesSuccessResponseBuilder()
                .setGroupId(refusal.getGroupId())
                .setSender(refusal.getSender())
                .setTerm(refusal.getTerm())
                .setLastLogIndex(refusal.getExpectedNextIndex() - 1)
                .setQuerySequenceNumber(refusal.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(refusal.getFlowControlSequenceNumber())
                .build();
    }

    /** Sends the first entries of all to a member that has refused because it has none. */
    void sendFirst(AppendEntriesFailureResponse refusal) throws IOException {
        AppendHead head =
                new AppendHead(0, 0, 0, refusal.getQuerySequenceNumber(), refusal.getFlowControlSequenceNumber());
        sendBehind(refusal.getSender().getId().toString(), refusal.getTerm(), head);
    }

    /**
     * Sends the messages that replace a snapshot: the entries that the member lacks, or, if those
     * are unknown or gone, an empty append at a place that it does not have, so that it answers
     * with its position.
     */
    void sendInsteadOf(InstallSnapshotRequest snapshot, String receiver) throws IOException {
        AppendHead head = new AppendHead(
                snapshot.getSnapshotIndex(),
                snapshot.getSnapshotTerm(),
                snapshot.getSnapshotIndex(),
                snapshot.getQuerySequenceNumber(),
                snapshot.getFlowControlSequenceNumber());
        if (snapshot.getTerm() == term && matched.containsKey(receiver)) {
            long known = matched.get(receiver);
            // The member may have everything, of which the Majority has not told the library yet.
            if (known < tail.durableIndex() && sendBehind(receiver, snapshot.getTerm(), head.behind(known, 0))) {
                return;
            }
        }
        send(
                receiver,
                writer.old(envelope(receiver), snapshot.getTerm(), head, new byte[0], tail.stamp(head.previous())));
    }

    /** The entries that are on their way to each member. */
    Inflights inflights() {
        return inflights;
    }

    /** Sends the entries for {@code head}; false if a learner has to pause, or they are in flight or gone. */
    private boolean sendBehind(String receiver, int inTerm, AppendHead head) throws IOException {
        long now = library.world().clock().monotonicNanos();
        boolean isThrottled = !isVoter.test(receiver);
        if (isThrottled && now - restsUntilNanos < 0) {
            return false;
        }
        long previous = head.previous();
        if (previous > expired && !inflights.trySend(receiver, inTerm, previous)) {
            return false;
        }
        Optional<Frames> frames;
        try {
            frames = previous <= expired ? Optional.empty() : read(previous);
        } catch (StoredFileException notYet) {
            // Like a lost message: the library sends again.
            return true;
        }
        if (frames.isEmpty()) {
            Envelope gone = new Envelope(Envelope.Kind.EXPIRED, self, receiver);
            send(receiver, List.of(gone.open(Long.BYTES).u64(previous).toBytes()));
            return false;
        }
        if (isThrottled) {
            restsUntilNanos = now
                    - Math.min(BURST_NANOS, now - restsUntilNanos)
                    + library.settings().pauseNanos(frames.get().bytes().length);
        }
        // MicroRaft heeds only the first change of members after the commit index.
        AppendHead known = head.behind(previous, frames.get().previous().term()).committing(applied.getAsLong());
        send(
                receiver,
                writer.old(
                        envelope(receiver),
                        inTerm,
                        known,
                        frames.get().bytes(),
                        frames.get().previous().stamp()));
        return true;
    }

    /**
     * Builds an append from the log. After a truncation the feed is reset, since its position could
     * be inside a frame or its term that of a removed entry.
     */
    private Optional<Frames> read(long previous) throws IOException {
        if (truncationsSeen != tail.truncations()) {
            truncationsSeen = tail.truncations();
            feed.close();
        }
        try {
            return Optional.of(feed.behind(previous, tail.durableIndex()));
        } catch (StoredFileException notYet) {
            throw notYet;
        } catch (IOException e) {
            feed.close();
            if (feed.keeps(previous)) {
                throw e;
            }
            expired = previous;
            return Optional.empty();
        }
    }

    private void send(String receiver, List<byte[]> message) {
        library.link().send(Member.node(receiver), message);
    }

    private Envelope envelope(String receiver) {
        return new Envelope(Envelope.Kind.APPEND, self, receiver);
    }
}
