package io.windlass.server.partitions;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.split.Division.Traffic;
import java.util.Collections;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The costs and gains of a split, from samples.
 *
 * @param plan names the children
 * @param rows of each child, in order
 * @param traffic of each parent
 * @param hasSpareNodes see {@link #relievesFullest}
 */
record SplitPrice(Document plan, List<Long> rows, List<Traffic> traffic, boolean hasSpareNodes) implements Document {
    private static final int KEPT_PERCENT_MAX = 80;

    /** The time of the event loops for a Saga, in local transfers; the report's part {@code sagas} measures it. */
    static final double SAGA_COST = 4.7;

    private record SplitAdvice(boolean helps, String reason) {}

    @Override
    public void write(DocumentWriter out) {
        long all = rows.stream().mapToLong(Long::longValue).sum();
        plan.write(out);
        out.decimals("rows_percent", rows.stream().map(own -> percent(own, all)).toList(), 0);
        if (transfers() > 0) {
            out.number("sampled_transfers", transfers());
            out.number("crossing_percent", crossing());
            out.number("ceiling_percent", ceiling());
        }
        SplitAdvice advice = advice();
        out.flag("helps", advice.helps);
        out.text("reason", advice.reason);
    }

    /** Whether {@code answer} is that of a dry run which advises the split. */
    static boolean isAdvisedBy(Answer answer) {
        return answer instanceof Answer.Accepted done
                && done.document() instanceof SplitPrice price
                && price.advice().helps;
    }

    /** Whether the nodes with the most of a group's {@code replicas} could give half of one to the others. */
    static boolean relievesFullest(int replicas, int nodes) {
        int fullest = replicas % Math.max(1, nodes);
        return fullest > 0 && (replicas < nodes || 2 * fullest <= nodes);
    }

    private long transfers() {
        return traffic.stream().mapToLong(Traffic::transfers).sum();
    }

    private long crossing() {
        return percent(traffic.stream().mapToLong(Traffic::crossing).sum(), transfers());
    }

    /** The rate of the children on machines of their own, in percent of that of their parents. */
    private long ceiling() {
        return Math.round(200 * work(Traffic::crossingNow) / work(Traffic::crossing));
    }

    /** The cost of the sampled transfers, in local ones. */
    private double work(ToLongFunction<Traffic> sagas) {
        return transfers() + (SAGA_COST - 1) * traffic.stream().mapToLong(sagas).sum();
    }

    private SplitAdvice advice() {
        long largest = IntStream.range(0, rows.size() / 2)
                .mapToLong(parent -> rows.get(2 * parent) + rows.get(2 * parent + 1))
                .max()
                .orElse(0);
        if (largest == 0) {
            return new SplitAdvice(false, "there are no rows to divide");
        }
        long kept = percent(Collections.max(rows), largest);
        if (kept > KEPT_PERCENT_MAX) {
            return new SplitAdvice(false, "the largest partition would keep " + kept + "% of its size");
        }
        if (transfers() == 0 || ceiling() > 100) {
            return new SplitAdvice(true, "the rows divide, so more processors or nodes can share the work");
        }
        return hasSpareNodes
                ? new SplitAdvice(true, "a rebalance then gains room on further nodes, but transfers become slower")
                : new SplitAdvice(false, "transfers would become slower, and no further node can take a partition");
    }

    private static long percent(long part, long whole) {
        return whole == 0 ? 0 : Math.round(100.0 * part / whole);
    }
}
