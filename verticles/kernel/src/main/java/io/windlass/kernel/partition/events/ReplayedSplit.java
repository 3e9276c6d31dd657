package io.windlass.kernel.partition.events;

import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.format.SplitState;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.rule.Moment;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The split that the rows of a {@link LogReplay} are in, after the event {@code newest}. */
public record ReplayedSplit(FeatureStates hosts, Moment newest) {
    /** Whether the partition has logged that its group splits. */
    public boolean isDecided() {
        return hosts.isPaused() && formats().split().stage() == SplitState.Stage.DECIDED;
    }

    /** Divides the rows as the first event of a child will; false unless they are paused and drained. */
    public boolean divide() {
        if (!hosts.isPaused() || !hosts.areDrained()) {
            return false;
        }
        int child = Lineage.in(hosts.generation() + 1, newest.partition());
        SplitState.divided(child).evolve(formats(), new Moment(child, newest.sequence() + 1, newest.timeNanos()));
        hosts.tables().settled();
        return true;
    }

    private Formats formats() {
        return hosts.of(FormatFeature.ONLY).committed();
    }

    /** Siblings have the same rows before their split, and begin one after the other. */
    public static List<LogReplay> ofOneGeneration(List<LogReplay> replays) throws IOException {
        int generation = replays.stream()
                .mapToInt(one -> one.ancestry().ends().size())
                .max()
                .orElseThrow();
        Map<Integer, LogReplay> partitions = new TreeMap<>();
        for (LogReplay replay : replays) {
            while (replay.ancestry().ends().size() < generation) {
                if (!replay.split().divide()) {
                    throw new IOException(
                            "the partitions were splitting at that time: name one a second earlier or later");
                }
            }
            partitions.putIfAbsent(replay.written().partition(), replay);
        }
        return List.copyOf(partitions.values());
    }
}
