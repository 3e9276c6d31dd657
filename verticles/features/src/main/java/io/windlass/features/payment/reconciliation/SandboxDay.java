package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.rules.Home;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.SettlementItem;
import io.windlass.features.payment.state.UtcDay;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the sandbox's charges and refunds of a day, a few in each round. Used once. */
final class SandboxDay implements Verb.Gathering<Payments> {
    private static final int ENTRIES_MAX = 100_000;
    private static final int ROUND_ENTRIES = 500;

    private final int tenant;
    private final UtcDay day;
    private final List<SettlementItem> entries = new ArrayList<>();
    private long nextNanos;

    SandboxDay(int tenant, UtcDay day) {
        this.tenant = tenant;
        this.day = day;
        this.nextNanos = day.firstNanos();
    }

    @Override
    public boolean asks(int index, int partitions) {
        return Home.isAt(tenant, index, partitions);
    }

    @Override
    public BoundLookup<Payments> question(int index) {
        return new Look(tenant, nextNanos, day.lastNanos()).into(part -> {
            entries.addAll(part.entries);
            nextNanos = part.lastNanos + 1;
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

    @Override
    public Optional<Answer> answer() {
        if (entries.size() > ENTRIES_MAX) {
            return Optional.of(Answer.rejected(PaymentRejection.DAY_TOO_LARGE));
        }
        return nextNanos <= day.lastNanos()
                ? Optional.empty()
                : Optional.of(Answer.done(new BookQuestion.Entries(List.copyOf(entries))));
    }
}
