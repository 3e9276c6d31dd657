package io.windlass.kernel.partition;

import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.format.StagedChain;
import io.windlass.kernel.partition.events.EventCodec;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An outcome that takes consecutive frames. Its leader decides nothing between them, and every replica holds questions
 * back. If the leader fails, the next one finishes the outcome from its {@link StagedChain}, or drops it if it has
 * changed no row.
 */
final class FrameChain {
    private static final int PART_BYTES_MAX = 24_000;

    private final FrameBuilder builder;
    private final EventCodec codec;
    private final int partBytes;
    private final ArrayDeque<Unwritten<?>> unwritten = new ArrayDeque<>();
    private final List<HeldQuestion> held = new ArrayList<>();

    /** Empty if another leader began the chain. */
    private Optional<Sender> sender = Optional.empty();

    private record Unwritten<S>(Hosted<S> hosted, Event<S> event) {}

    private record Sender(Consumer<Reply> onReply, Answer answer) {}

    private record HeldQuestion(Runnable ask, Consumer<Reply> onReply, long since) {}

    FrameChain(FrameBuilder builder, EventCodec codec, int frameBytes) {
        this.builder = builder;
        this.codec = codec;
        this.partBytes = Math.min(PART_BYTES_MAX, frameBytes / 4);
    }

    /** Takes over the outcome that was decided last. Its copy comes first, and moves its events back. */
    <S> void begin(WaitingCommand<S> waiting, Outcome.Logged<S> outcome) {
        Optional<Hosted<Formats>> formats = codec.formats();
        List<Event<S>> events = outcome.events();
        if (formats.isPresent()) {
            int parts = builder.encode(events).length / partBytes + 1;
            long first = builder.next().sequence();
            events = events.stream().map(event -> event.moved(first, parts)).toList();
            StagedChain.staging(builder.encode(events), parts).forEach(event -> add(formats.get(), event));
        }
        sender = Optional.of(new Sender(waiting.onReply(), outcome.answer().orElseThrow()));
        events.forEach(event -> add(waiting.hosted(), event));
        formats.ifPresent(hosted -> add(hosted, StagedChain.END));
    }

    /** Takes over the chain that the last leader has left open, if any. */
    void resume() {
        codec.formats().filter(hosted -> hosted.committed().chain().isOpen()).ifPresent(hosted -> {
            StagedChain staged = hosted.committed().chain();
            if (staged.applied() > 0) {
                Source rest = new Source(staged.copy());
                codec.skip(rest, staged.applied());
                while (rest.remaining() > 0) {
                    add(codec.read(rest));
                }
            }
            add(hosted, StagedChain.END);
        });
    }

    private <S> void add(EventCodec.Found<S> found) {
        add(found.hosted(), found.event());
    }

    private <S> void add(Hosted<S> hosted, Event<S> event) {
        unwritten.add(new Unwritten<>(hosted, event));
    }

    boolean isWriting() {
        return !unwritten.isEmpty();
    }

    /** The number of waiting commands that it counts as: its next frame does not wait for the one in flight. */
    int backlog() {
        return isWriting() ? Short.MAX_VALUE : 0;
    }

    /** Fills the frame with the next events, unless it has those of earlier commands. */
    void write() {
        if (!isWriting() || builder.count() > 0) {
            return;
        }
        while (isWriting() && builder.room() > 0 && builder.add(unwritten.element().event)) {
            evolve(unwritten.remove());
        }
        codec.formats().ifPresent(hosted -> hosted.decided().chain().endFrame(builder.count()));
        if (!isWriting()) {
            // Earlier frames may have committed, so a refusal of this one must not invite a retry.
            sender.ifPresent(to -> builder.promise(new Promise.Ready.Given(
                    reply -> to.onReply.accept(reply.isAccepted() ? reply : Replies.outcomeUnknown()),
                    Reply.at(to.answer, builder.last()))));
            sender = Optional.empty();
        }
    }

    private <S> void evolve(Unwritten<S> one) {
        one.event.evolve(one.hosted.decided(), builder.last());
        builder.countBusiness(one.event, one.hosted.decided(), builder.last());
    }

    /** Leaves the unwritten events to the next leader. */
    void leave() {
        sender.ifPresent(to -> to.onReply.accept(Replies.outcomeUnknown()));
        sender = Optional.empty();
        unwritten.clear();
    }

    /** Asks the held questions again. */
    void release() {
        List<HeldQuestion> all = List.copyOf(held);
        held.clear();
        all.forEach(one -> one.ask.run());
    }

    void releaseIfComplete() {
        if (!held.isEmpty() && !isOpen()) {
            release();
        }
    }

    /** Whether the committed rows show a part of an outcome. */
    boolean isOpen() {
        return codec.formats().isPresent()
                && codec.formats().get().committed().chain().applied() > 0;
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
