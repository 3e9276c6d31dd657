package io.windlass.edge.http.batch;

import io.windlass.kernel.packed.ItemOutcomes;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** The position of a batch: the highest one of each partition that it depends on. */
public final class HighestPositions {
    private static final int NOWHERE = 0;

    private final Map<Integer, Long> highest = new TreeMap<>();
    private int partition = NOWHERE;
    private long sequence;

    /** Returns the highest position per partition in {@code replies}, separated by commas. */
    public static String of(List<Reply> replies) {
        HighestPositions all = new HighestPositions();
        for (Reply reply : replies) {
            for (Position position : reply.positions()) {
                all.add(position.partition(), position.sequence());
            }
        }
        return all.text();
    }

    /** Returns the highest position per partition in {@code outcomes}, separated by commas. */
    public static String of(ItemOutcomes outcomes) {
        HighestPositions all = new HighestPositions();
        for (int i = 0; i < outcomes.count(); i++) {
            if (outcomes.partition(i) != NOWHERE) {
                all.add(outcomes.partition(i), outcomes.sequence(i));
            }
        }
        return all.text();
    }

    /** Adjacent items mostly share a partition, so the map is updated only when it changes. */
    private void add(int in, long at) {
        if (in != partition) {
            highest.put(partition, sequence);
            partition = in;
            sequence = highest.getOrDefault(in, at);
        }
        sequence = Math.max(sequence, at);
    }

    private String text() {
        highest.put(partition, sequence);
        highest.remove(NOWHERE);
        StringJoiner text = new StringJoiner(",");
        highest.forEach((in, at) -> text.add(new Position(in, at).toString()));
        return text.toString();
    }
}
