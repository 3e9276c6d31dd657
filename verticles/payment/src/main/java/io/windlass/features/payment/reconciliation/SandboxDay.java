package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;

/** Collects the sandbox's charges and refunds of a day, a few in each round. */
record SandboxDay(int tenant, UtcDay day) implements Plan<Payments> {
    private static final int ENTRIES_MAX = 100_000;
    private static final int ROUND_ENTRIES = 500;

    @Override
    public Step<Payments, Answer> begin(int partitions) {
        return read(day.firstNanos(), new ArrayList<>());
    }

    private Step<Payments, Answer> read(long fromNanos, List<SettlementItem> entries) {
        return Plan.read(Home.route(tenant), new Look(tenant, fromNanos, day.lastNanos()))
                .then(part -> {
                    entries.addAll(part.entries);
                    if (entries.size() > ENTRIES_MAX) {
                        return Plan.refuse(PaymentRejection.DAY_TOO_LARGE);
                    }
                    return part.lastNanos < day.lastNanos()
                            ? read(part.lastNanos + 1, entries)
                            : Plan.done(Answer.done(new BookQuestion.Entries(entries)));
                });
    }

    /** The entries up to a time. */
    private record Part(List<SettlementItem> entries, long lastNanos) {}

    private record Look(int tenant, long fromNanos, long toNanos) implements RowLookup<Payments, Part> {
        @Override
        public Part read(Payments committed, Moment now) {
            long last = Math.min(toNanos, committed.sandboxByTime.end(tenant, fromNanos, ROUND_ENTRIES));
            List<SettlementItem> found = committed.sandboxByTime.between(tenant, fromNanos, last, Integer.MAX_VALUE);
            committed.archive().requireFetched();
            return new Part(found, last);
        }
    }
}
