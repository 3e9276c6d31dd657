package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.GroupScan.Correction;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds what a cut has to add or take back so that each movement counts as its {@code transfer.succeeded} does: on both
 * sides, or on neither. That event is the debit, except in a group.
 */
record UntoldSides(int tenant, List<Moment> cut, HalfPosted search, long takenNanos) {
    /** The clocks of nodes differ by less than this. */
    private static final long SKEW_NANOS = 250_000_000;

    /** A group that has posted ends within this time, also through an election. */
    private static final long ENDING_NANOS = 30_000_000_000L;

    Step<Wallets, List<Correction>> find(int partitions) {
        List<Correction> all = new ArrayList<>();
        long newest = cut.stream().mapToLong(Moment::timeNanos).reduce(takenNanos, Math::max);
        return search.find()
                .then(half -> {
                    half.forEach((parties, debited) -> {
                        if (!parties.isOfGroup()) {
                            all.add(new Correction(parties.to(), false, debited));
                        }
                    });
                    return Plan.readAll(
                            partitions,
                            new GroupScan(tenant, cut, takenNanos - SKEW_NANOS, newest + ENDING_NANOS, List.of()));
                })
                .then(parts -> {
                    parts.forEach(part -> all.addAll(part.corrections()));
                    List<OpenGroup.Id> open =
                            parts.stream().flatMap(part -> part.open().stream()).toList();
                    long since = parts.stream()
                            .mapToLong(GroupScan.Part::decidedNanos)
                            .min()
                            .orElseThrow();
                    return open.isEmpty()
                            ? Plan.done(List.<GroupScan.Part>of())
                            : Plan.readAll(partitions, new GroupScan(tenant, cut, since - SKEW_NANOS, 0, open));
                })
                .map(parts -> Stream.concat(all.stream(), parts.stream().flatMap(part -> part.corrections().stream()))
                        .toList());
    }
}
