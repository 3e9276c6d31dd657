package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An outcome that takes consecutive frames. Its leader decides nothing between them, and every replica holds questions
 * back. If the leader fails, the frames that have committed stay.
 */
final class FrameChain {
    /** The flags in the header of a frame's first event. Since format 4, 1 says that the next frame continues it. */
    private static final int FLAGS_AT = 7;

    private static final int FORMAT = 4;

    private final FrameBuilder builder;

    private final List<HeldQuestion> held = new ArrayList<>();
    private Optional<Unwritten<?>> unwritten = Optional.empty();
    private boolean isOpen;

    private record Unwritten<S>(WaitingCommand<S> waiting, ArrayDeque<Event<S>> events, Answer answer) {}

    private record HeldQuestion(Runnable ask, Consumer<Reply> onReply, long since) {}

    FrameChain(FrameBuilder builder) {
        this.builder = builder;
    }

    /** Takes over an outcome at the start of a frame. */
    <S> void begin(WaitingCommand<S> waiting, Outcome.Logged<S> outcome) {
        unwritten = Optional.of(new Unwritten<>(
                waiting, new ArrayDeque<>(outcome.events()), outcome.answer().orElseThrow()));
    }

    boolean isWriting() {
        return unwritten.isPresent();
    }

    /** Fills the frame with the next events. */
    void write() {
        unwritten.ifPresent(this::write);
    }

    private <S> void write(Unwritten<S> rest) {
        S state = rest.waiting.hosted().decided();
        while (!rest.events.isEmpty()) {
            if (builder.room() <= 0 || !builder.add(rest.events.element())) {
                return;
            }
            Event<S> event = rest.events.remove();
            event.evolve(state, builder.last());
            builder.countBusiness(event, state, builder.last());
        }
        unwritten = Optional.empty();
        // Earlier frames may have committed, so a refusal of this one must not invite a retry.
        builder.promise(new Promise.Ready.Given(
                reply -> rest.waiting.onReply().accept(reply.isAccepted() ? reply : Replies.outcomeUnknown()),
                Reply.at(rest.answer, builder.last())));
    }

    /** Gives up the unwritten events, because this replica leads no more. */
    void leave() {
        unwritten.ifPresent(rest -> rest.waiting.onReply().accept(Replies.outcomeUnknown()));
        unwritten = Optional.empty();
    }

    /** Marks the events of a finished frame if more are to follow. */
    byte[] marked(byte[] events, int format) {
        if (isWriting() && format >= FORMAT) {
            events[FLAGS_AT] = 1;
        }
        return events;
    }

    /** Follows the committed frames. */
    void committed(Consensus.Proposal frame) {
        isOpen = frame.count() > 0 && frame.bytes()[FLAGS_AT] == 1;
    }

    /** Ends a chain that was cut off. A leader may begin again in the same term, after a refused frame. */
    void release() {
        isOpen = false;
        releaseIfComplete();
    }

    /** Asks the held questions. */
    void releaseIfComplete() {
        if (!isOpen() && !held.isEmpty()) {
            List<HeldQuestion> all = List.copyOf(held);
            held.clear();
            all.forEach(one -> one.ask.run());
        }
    }

    /** Whether the committed rows show a part of an outcome. */
    boolean isOpen() {
        return isOpen;
    }

    void hold(Runnable ask, Consumer<Reply> onReply, long since) {
        held.add(new HeldQuestion(ask, onReply, since));
    }

    /** Refuses the questions that arrived before the monotonic time {@code before}. */
    void expire(long before) {
        while (!held.isEmpty() && held.get(0).since - before < 0) {
            held.remove(0).onReply.accept(Replies.notReady());
        }
    }
}
