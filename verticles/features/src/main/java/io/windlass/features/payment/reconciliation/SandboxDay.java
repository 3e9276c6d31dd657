package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.SettlementItem;
import io.windlass.features.payment.state.UtcDay;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the sandbox's charges and refunds of a day, a few in each round. Used once. */
final class SandboxDay implements Verb.Gathering<Payments>, Question<Payments> {
    private static final int ENTRIES_MAX = 100_000;
    private static final int ROUND_ENTRIES = 500;

    private final int tenant;
    private final UtcDay day;
    private final List<SettlementItem> entries = new ArrayList<>();
    private long nextNanos;
    private boolean hasMore;

    SandboxDay(int tenant, UtcDay day) {
        this.tenant = tenant;
        this.day = day;
        this.nextNanos = day.firstNanos();
    }

    @Override
    public Question<Payments> question(int index) {
        hasMore &= index > 0;
        return this;
    }

    /** Only the partition of the tenant's payments finds any entries. */
    @Override
    public Finding<Payments> ask(Payments committed, Moment now) {
        if (nextNanos <= day.lastNanos()) {
            long last =
                    Math.min(
                            day.lastNanos(),
                            committed.sandboxByTime.end(tenant, nextNanos, ROUND_ENTRIES));
            List<SettlementItem> found =
                    committed.sandboxByTime.between(tenant, nextNanos, last, Integer.MAX_VALUE);
            committed.archive().requireFetched();
            entries.addAll(found);
            hasMore |= last < day.lastNanos();
            nextNanos = found.isEmpty() && last == day.lastNanos() ? nextNanos : last + 1;
        }
        return new Finding.Found<>(Answer.done(out -> {}));
    }

    @Override
    public Optional<Answer> answer() {
        if (entries.size() > ENTRIES_MAX) {
            return Optional.of(Answer.rejected(PaymentRejection.DAY_TOO_LARGE));
        }
        return hasMore
                ? Optional.empty()
                : Optional.of(Answer.done(new BookQuestion.Entries(List.copyOf(entries))));
    }
}
