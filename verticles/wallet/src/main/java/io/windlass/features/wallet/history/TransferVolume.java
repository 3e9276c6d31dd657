package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.VolumeRequest.Hour;
import io.windlass.features.wallet.history.VolumeRequest.Volume;
import io.windlass.features.wallet.history.VolumeScan.Sum;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds up the {@code transfer.succeeded} events of a tenant by hour and currency. The ledger's {@code Volumes} have
 * the recent ones, and the log has the others. A client that names the cut of its last answer gets only what is new.
 */
public record TransferVolume(int tenant, long fromNanos, EventCut after) implements Plan<Wallets> {
    private static final int ROUNDS_MAX = 25;

    /** No further round begins with this many sums. */
    private static final int HOURS_MAX = 1_000;

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        Comparator<Sum> order = Comparator.comparingLong(Sum::hour)
                .thenComparing(sum -> sum.money().code());
        return round(partitions, 1, new TreeMap<>(order));
    }

    private Step<Wallets, Answer> round(int partitions, int round, Map<Sum, Sum> sums) {
        return Plan.readAll(partitions, new VolumeScan(tenant, fromNanos, after))
                .then(parts -> {
                    EventCut cut = EventCut.BEGINNING;
                    for (VolumeScan.Part part : parts) {
                        part.sums().forEach(sum -> sums.merge(sum, sum, Sum::plus));
                        cut = cut.with(part.partition(), part.last());
                    }
                    boolean isComplete = parts.stream().allMatch(VolumeScan.Part::isComplete);
                    return isComplete || round == ROUNDS_MAX || sums.size() >= HOURS_MAX
                            ? Plan.done(Answer.done(new Volume(
                                    sums.values().stream().map(this::shown).toList(), cut.text(), isComplete)))
                            : new TransferVolume(tenant, fromNanos, cut).round(partitions, round + 1, sums);
                });
    }

    private Hour shown(Sum sum) {
        return new Hour(
                fromNanos + sum.hour() * VolumeScan.HOUR_NANOS,
                sum.money().code(),
                sum.count(),
                sum.money().format(sum.amount()));
    }
}
