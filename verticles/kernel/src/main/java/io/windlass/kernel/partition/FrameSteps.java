package io.windlass.kernel.partition;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.packed.OutgoingRun;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.partition.events.EventCodec;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Collects the {@link RunEvent}s of the open frame. When that commits, their steps depart, and the commands that they
 * end get their answers. Steps of a frame whose fate stays unknown are read from the log.
 *
 * <pre>
 *   end   its sequence | the sequence of its beginning, negated for a refusal | two results
 * </pre>
 */
final class FrameSteps {
    private static final int END_WORDS = 4;

    private final Outcomes outcomes;
    private final EventCodec codec;
    private final List<Run.Writer> writers = new ArrayList<>();
    private final List<Sink> buffers = new ArrayList<>();
    private int[] receivers = {};
    private long[] ends = {};
    private int endWords;
    private int partition;

    FrameSteps(Outcomes outcomes, EventCodec codec) {
        this.outcomes = outcomes;
        this.codec = codec;
    }

    /** Forgets the steps of the last frame, since another one begins. */
    void begin() {
        writers.clear();
        endWords = 0;
    }

    boolean isEmpty() {
        return writers.isEmpty() && endWords == 0;
    }

    /** Takes what it needs of an event, which may change afterwards. */
    void add(RunEvent<?> event, Moment moment) {
        partition = moment.partition();
        int receiver = event.receiver();
        if (receiver != 0) {
            writer(receiver, event).add(moment.sequence(), moment.timeNanos(), event);
        } else {
            addEnd(event, moment.sequence());
        }
    }

    private Run.Writer writer(int receiver, RunEvent<?> event) {
        for (int i = 0; i < writers.size(); i++) {
            if (receivers[i] == receiver) {
                return writers.get(i);
            }
        }
        return addWriter(receiver, event.previous());
    }

    private Run.Writer addWriter(int receiver, long previous) {
        int place = writers.size();
        if (place == buffers.size()) {
            buffers.add(new Sink(0));
            receivers = Arrays.copyOf(receivers, place + 1);
        }
        receivers[place] = receiver;
        writers.add(new Run.Writer(partition, previous, buffers.get(place)));
        return writers.get(place);
    }

    private void addEnd(RunEvent<?> event, long sequence) {
        if (endWords == ends.length) {
            ends = Arrays.copyOf(ends, 2 * endWords + END_WORDS);
        }
        long[] words = ends;
        int at = endWords;
        words[at] = sequence;
        if (event.hasSucceeded()) {
            words[at + 1] = event.begun();
            words[at + 2] = event.firstResult();
            words[at + 3] = event.secondResult();
        } else {
            words[at + 1] = -event.begun();
        }
        endWords = at + END_WORDS;
    }

    /** The work that follows the commit of the frame with these {@code events}. */
    Promise seal(Consensus.Proposal events) {
        List<OutgoingRun> runs = IntStream.range(0, writers.size())
                .mapToObj(i -> new OutgoingRun(receivers[i], writers.get(i).finish()))
                .toList();
        return new SealedSteps(events, runs, Arrays.copyOf(ends, endWords));
    }

    private final class SealedSteps implements Promise {
        private final Consensus.Proposal events;
        private final List<OutgoingRun> runs;
        private final long[] words;

        SealedSteps(Consensus.Proposal events, List<OutgoingRun> runs, long[] words) {
            this.events = events;
            this.runs = runs;
            this.words = words;
        }

        /** Decodes an event only for those who get a whole answer. */
        @Override
        public void keep() {
            outcomes.depart(runs);
            Source frame = new Source(events.bytes());
            long unread = events.firstSequence();
            for (int at = 0; at < words.length; at += END_WORDS) {
                Moment moment = new Moment(partition, words[at], events.timeNanos());
                if (words[at + 1] < 0 || !outcomes.succeeded(words[at + 1], moment, words[at + 2], words[at + 3])) {
                    codec.skip(frame, moment.sequence() - unread);
                    unread = moment.sequence() + 1;
                    tell(codec.read(frame), moment);
                }
            }
        }

        private <S> void tell(EventCodec.Found<S> found, Moment moment) {
            S committed = found.hosted().committed();
            outcomes.ended(committed, (RunEvent<S>) found.event().expanded(committed), moment);
        }

        @Override
        public void leaveOpen() {}

        @Override
        public void refuse() {}
    }
}
