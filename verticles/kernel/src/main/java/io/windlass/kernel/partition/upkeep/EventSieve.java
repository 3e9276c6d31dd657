package io.windlass.kernel.partition.upkeep;

import io.windlass.base.wire.Source;
import io.windlass.kernel.log.KeptRewrite;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.partition.events.EventCodec;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.query.NeededEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Keeps the events of a frame that {@code keeper} needs. Confined to the thread of its codec. */
record EventSieve<S>(EventCodec codec, Hosted<S> keeper, NeededEvents<S> needed) implements KeptRewrite.Sieve {
    @Override
    public List<KeptRewrite.Run> sift(LogReader.Frame frame) {
        List<KeptRewrite.Run> runs = new ArrayList<>();
        Source source = new Source(frame.payload());
        long end = frame.header().firstSequence() + frame.header().count();
        long first = frame.header().firstSequence();
        int from = 0;
        for (long sequence = first; sequence <= end; sequence++) {
            int to = source.position();
            if (sequence == end || !isNeeded(codec.read(source), sequence)) {
                if (first < sequence) {
                    runs.add(new KeptRewrite.Run(
                            first, (int) (sequence - first), Arrays.copyOfRange(frame.payload(), from, to)));
                }
                first = sequence + 1;
                from = source.position();
            }
        }
        return runs;
    }

    private boolean isNeeded(EventCodec.Found<?> found, long sequence) {
        return keeper.typed(found)
                .filter(event -> needed.contains(event, sequence))
                .isPresent();
    }
}
