package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.rule.Deadlines;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the due steps of reconciliation runs. A run compares the sandbox's day in short spans, so
 * that payments go on meanwhile, and then has a worker audit the ledger.
 */
public record ReconciliationSteps(Payments committed, Deadlines deadlines) {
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
        return committed.reconciliations.byStage.due(stage.code(), deadlines, 1);
    }

    private List<RunCommand.StartNight> nights(LocalTime time) {
        UtcDay today = UtcDay.at(deadlines.nowNanos() - time.toNanoOfDay());
        deadlines.timer().accept(today.lastNanos() + 1 + time.toNanoOfDay());
        long yesterday = today.number() - 1;
        return committed.sellersByCurrency.distinct().stream()
                .map(seller -> seller.id().tenant())
                .distinct()
                .map(tenant -> new RunCommand.StartNight(tenant, nextDay(tenant, yesterday)))
                .filter(night -> night.day().number() <= yesterday)
                .toList();
    }

    private UtcDay nextDay(int tenant, long yesterday) {
        long last = committed
                .reconciliations
                .nights
                .find(tenant)
                .map(night -> night.day().number())
                .orElse(yesterday - 1);
        return new UtcDay(Math.max(last, yesterday - DAYS_MAX) + 1);
    }

    /** The two sides of an entry whose webhook was lost may fall into different spans. */
    private RunCommand span(Reconciliation run) {
        int tenant = run.id().tenant();
        long first = run.cursorNanos();
        long last = Math.min(
                run.day().lastNanos(),
                Math.min(
                        committed.sandboxByTime.end(tenant, first, SPAN_ENTRIES),
                        committed.oursByTime.end(tenant, first, SPAN_ENTRIES)));
        Comparison comparison = new Comparison(tenant, false, run.day());
        committed
                .sandboxByTime
                .between(tenant, first, last, Integer.MAX_VALUE)
                .forEach(theirs -> comparison.add(committed, theirs, SettlementColumns.Verdict.SUCCEEDED));
        comparison.judge(committed, Integer.MAX_VALUE);
        comparison.findMissing(
                committed,
                committed.oursByTime.between(tenant, first, last, Integer.MAX_VALUE).stream()
                        .filter(ours -> !committed.sandbox.contains(ours.id()))
                        .toList());
        return new RunCommand.NoteSpan(
                run.id(),
                first,
                last,
                comparison.counts(),
                comparison.kept(run.counts().mismatches()));
    }

    private Effect<Payments> audit(Reconciliation run) {
        int tenant = run.id().tenant();
        int attempt = run.retry().attempts();
        List<Denomination> currencies = committed.currencies(tenant);
        return new Effect<>(
                "audit " + run.sequence() + "/" + attempt,
                new NodeCall(tenant, "GET " + LedgerAudit.PATH, out -> {}),
                result -> new RunCommand.NoteAudit(
                        run.id(),
                        attempt,
                        result.members().number("mismatches").map(Long::intValue),
                        LedgerAudit.mismatches(result.members(), currencies)));
    }
}
