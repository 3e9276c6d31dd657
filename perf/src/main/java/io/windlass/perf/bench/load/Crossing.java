package io.windlass.perf.bench.load;

/**
 * The cross-partition transfers of a load.
 *
 * @param share their fraction of all transfers, 0 to 1
 * @param strategy {@code saga} or {@code tcc}
 */
public record Crossing(double share, String strategy) {
    public static final String SAGA = "saga";
    public static final Crossing NONE = new Crossing(0, SAGA);
    private static final String TCC = "tcc";

    public Crossing {
        if (!(share >= 0 && share <= 1)) {
            throw new BenchException("--cross is " + share + ", it has to be 0 to 1");
        }
        if (!strategy.equals(SAGA) && !strategy.equals(TCC)) {
            throw new BenchException("--strategy is " + strategy + ", it has to be saga or tcc");
        }
    }

    /** Reads {@code --cross}; {@code random} is the share that random pairs have on so many partitions. */
    public static Crossing of(String share, String strategy, int partitions) {
        try {
            return new Crossing(share.equals("random") ? 1 - 1.0 / partitions : Double.parseDouble(share), strategy);
        } catch (NumberFormatException e) {
            throw new BenchException("--cross is " + share + ", it has to be 0 to 1, or random", e);
        }
    }

    /** The mean of the events of a transfer: a Saga logs three, TC/C five. */
    public double eventsPerTransfer() {
        return 1 + share * (strategy.equals(TCC) ? 4 : 2);
    }

    /** The effective share on a node with this number of partitions. */
    double shareOf(int partitions) {
        if (share > 0 && partitions < 2) {
            throw new BenchException(
                    "--cross needs several partitions: start the --target with" + " --set groups.money.partitions=4");
        }
        return share;
    }
}
