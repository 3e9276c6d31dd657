package io.windlass.kernel.feature.contract;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.partition.events.EventCodec;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.events.Replay;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Tables;
import java.util.List;

/** Applies the log of a {@link LiveRun} from its bytes, frame by frame. */
public final class FollowedLog {
    private FollowedLog() {}

    /** The tables of a follower that gets the first {@code count} events. */
    public static Tables of(LiveRun<?> live, int count) {
        List<LiveRun.Entry> log = live.log();
        FeatureStates follower = new FeatureStates(List.of(live.feature()));
        EventCodec codec = follower.newCodec();
        Replay replay = new Replay(live.next().partition(), codec, follower.tables());
        for (int next = 0; next < count; ) {
            Moment first = log.get(next).moment();
            List<LiveRun.Entry> frame = log.subList(next, count).stream()
                    .takeWhile(entry -> entry.moment().timeNanos() == first.timeNanos())
                    .toList();
            Sink bytes = new Sink(0);
            frame.forEach(entry -> codec.write(live.event(entry), bytes));
            replay.frame(new Consensus.Proposal(first.sequence(), first.timeNanos(), frame.size(), bytes.toBytes()));
            next += frame.size();
        }
        return follower.tables();
    }
}
