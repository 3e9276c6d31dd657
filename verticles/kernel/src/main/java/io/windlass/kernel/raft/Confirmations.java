package io.windlass.kernel.raft;

import io.microraft.QueryPolicy;
import io.microraft.RaftNode;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.messages.Envelope.Kind;
import io.windlass.kernel.raft.replica.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Linearizable reads (read index; D. Ongaro, Consensus: Bridging Theory and Practice, section 6.4):
 * the leader confirms with a majority that it still leads, and returns its applied index; the
 * reader waits until it has applied that index too.
 *
 * <p>Reads that arrive during one round share the next one. A follower asks the leader: CONFIRM
 * round u64, answered by CONFIRMED round u64, index u64.
 *
 * <p>Used on the Raft loop.
 */
final class Confirmations {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final String self;
    private final ReplicaLink link;
    private final RaftTasks tasks;
    private final Leadership leadership;
    private final Notices notices;
    private final List<Reached> reached = new ArrayList<>();
    private List<Consumer<Boolean>> waiting = new ArrayList<>();
    private List<Consumer<Boolean>> asked = List.of();
    private long round;

    /** The readers that may go on once everything up to an index has been applied. */
    private record Reached(long index, List<Consumer<Boolean>> readers) {}

    Confirmations(String self, ReplicaLink link, RaftTasks tasks, Leadership leadership, Notices notices) {
        this.self = self;
        this.link = link;
        this.tasks = tasks;
        this.leadership = leadership;
        this.notices = notices;
    }

    /**
     * Calls {@code onDone} with true once a read would be linearizable, or with false on failure.
     */
    void ask(RaftNode node, Consumer<Boolean> onDone) {
        waiting.add(onDone);
        if (asked.isEmpty()) {
            begin(node);
        }
    }

    /** Answers a follower's request for a read index. */
    void serve(RaftNode node, Envelope envelope, Source source) {
        long number = source.u64();
        confirm(
                node,
                index -> {
                    Envelope answer = new Envelope(Kind.CONFIRMED, self, envelope.sender());
                    byte[] message = answer.open(16).u64(number).u64(index).toBytes();
                    link.send(Member.node(envelope.sender()), List.of(message));
                },
                () -> {});
    }

    /** Handles the leader's answer. */
    void answered(RaftNode node, Source source) {
        if (source.u64() == round) {
            reached.add(new Reached(source.u64(), asked));
            next(node);
        }
    }

    /** Releases the readers that waited for entries up to {@code index}. */
    void applied(long index) {
        for (int i = reached.size() - 1; i >= 0; i--) {
            if (reached.get(i).index() <= index) {
                tell(reached.remove(i).readers(), true);
            }
        }
    }

    private void begin(RaftNode node) {
        asked = waiting;
        waiting = new ArrayList<>();
        long number = ++round;
        Optional<String> leader = leadership.leader();
        if (leadership.leads()) {
            confirm(
                    node,
                    index -> {
                        reached.add(new Reached(index, asked));
                        next(node);
                    },
                    () -> giveUp(node, number));
        } else if (leader.isPresent()) {
            Envelope question = new Envelope(Kind.CONFIRM, self, leader.get());
            link.send(
                    Member.node(leader.get()),
                    List.of(question.open(8).u64(number).toBytes()));
            tasks.after(link.timeoutMillis() * NANOS_PER_MILLI, () -> giveUp(node, number));
        } else {
            giveUp(node, number);
        }
    }

    private void next(RaftNode node) {
        asked = List.of();
        if (!waiting.isEmpty()) {
            begin(node);
        }
    }

    private void giveUp(RaftNode node, long number) {
        if (number == round && !asked.isEmpty()) {
            tell(asked, false);
            next(node);
        }
    }

    private void tell(List<Consumer<Boolean>> readers, boolean done) {
        readers.forEach(reader -> notices.add(listener -> reader.accept(done)));
    }

    /** Asks a majority whether this member leads. */
    private static void confirm(RaftNode node, LongConsumer onIndex, Runnable onProblem) {
        RaftTasks.watch(
                node.<Long>query(Kind.CONFIRM, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
                        .thenAccept(answer -> onIndex.accept(answer.getResult())),
                problem -> onProblem.run());
    }
}
