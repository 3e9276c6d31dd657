package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.state.GroupIndex;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Reconciliation;
import io.windlass.features.payment.state.SettlementItem;
import io.windlass.features.payment.state.UtcDay;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.feature.Effect;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the due steps of reconciliation runs. A run compares the sandbox's day in short spans, so
 * that payments go on meanwhile, and then has a worker audit the ledger.
 */
public record ReconciliationSteps(Payments committed, long nowNanos) {
    private static final int SPAN_ENTRIES = 1_000;

    /** The most days that are caught up after the node was down. */
    private static final int DAYS_MAX = 31;

    public List<RunCommand> commands(Optional<LocalTime> nightly) {
        List<RunCommand> due = new ArrayList<>();
        nightly.ifPresent(time -> due.addAll(nights(time)));
        next(Reconciliation.Stage.PROVIDER).forEach(run -> due.add(span(run)));
        return due;
    }

    public List<Effect<Payments>> effects() {
        return next(Reconciliation.Stage.LEDGER).stream().map(this::audit).toList();
    }

    private List<Reconciliation> next(Reconciliation.Stage stage) {
        return committed.reconciliations.byStage.between(stage.code(), 0, nowNanos, 1);
    }

    private List<RunCommand.StartNight> nights(LocalTime time) {
        long yesterday = UtcDay.at(nowNanos - time.toNanoOfDay()).number() - 1;
        return committed.sellersByCurrency.distinct().stream()
                .map(seller -> seller.id().tenant())
                .distinct()
                .map(tenant -> new RunCommand.StartNight(tenant, nextDay(tenant, yesterday)))
                .filter(night -> night.day().number() <= yesterday)
                .toList();
    }

    private UtcDay nextDay(int tenant, long yesterday) {
        long last =
                committed
                        .reconciliations
                        .nights
                        .find(tenant)
                        .map(night -> night.day().number())
                        .orElse(yesterday - 1);
        return new UtcDay(Math.max(last, yesterday - DAYS_MAX) + 1);
    }

    /** Both books date an entry by the provider's time, so its two sides fall into one span. */
    private RunCommand span(Reconciliation run) {
        int tenant = run.id().tenant();
        long first = run.cursorNanos();
        long last = Math.min(end(committed.sandboxByTime, run), end(committed.oursByTime, run));
        Comparison comparison = new Comparison(committed, tenant);
        committed
                .sandboxByTime
                .between(tenant, first, last, Integer.MAX_VALUE)
                .forEach(theirs -> comparison.add(theirs, false));
        comparison.finish(
                committed.oursByTime.between(tenant, first, last, Integer.MAX_VALUE), false);
        return new RunCommand.NoteSpan(
                run.id(),
                first,
                last,
                comparison.counts(),
                comparison.kept(run.counts().mismatches()));
    }

    private static long end(GroupIndex<SettlementItem> book, Reconciliation run) {
        long last = run.day().lastNanos();
        List<SettlementItem> next =
                book.between(run.id().tenant(), run.cursorNanos(), last, SPAN_ENTRIES);
        return next.size() < SPAN_ENTRIES ? last : next.get(SPAN_ENTRIES - 1).timeNanos();
    }

    private Effect<Payments> audit(Reconciliation run) {
        int tenant = run.id().tenant();
        int attempt = run.retry().attempts();
        List<Denomination> currencies = committed.currencies(tenant);
        return new Effect<>(
                "audit " + run.sequence() + "/" + attempt,
                new NodeCall(tenant, "GET " + LedgerAudit.PATH, out -> {}),
                result ->
                        new RunCommand.NoteAudit(
                                run.id(),
                                attempt,
                                result.members().number("mismatches").map(Long::intValue),
                                LedgerAudit.mismatches(result.members(), currencies)));
    }
}
