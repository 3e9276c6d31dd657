package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.FeedProgress;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntries;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.rule.Deadlines;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the due steps of reconciliation runs. A run compares the provider's day in short spans, so
 * that payments go on meanwhile, and then has a worker audit the ledger.
 */
public record ReconciliationSteps(Payments committed, Deadlines deadlines) {
    private static final int SPAN_ENTRIES = 1_000;

    /** A missed day waits while this many runs read from Stripe. */
    private static final int PROOFS_MAX = 31;

    /** The time of the runs against Stripe unless the settings name one. */
    private static final LocalTime USUAL_TIME = LocalTime.of(2, 0);

    /** A younger item of our book may still get its entry. */
    private static final long LISTING_NANOS = 600_000_000_000L;

    public List<RunCommand> commands(Optional<LocalTime> nightly) {
        List<RunCommand> due = new ArrayList<>(nights(nightly));
        next(Reconciliation.Stage.PROVIDER)
                .forEach(run -> due.add(
                        awaitsEntries(run)
                                ? new RunCommand.NoteAudit(
                                        run.id(), run.retry().attempts(), Optional.empty(), List.of())
                                : span(run)));
        return due;
    }

    private StripeFeed.Id feed(int tenant) {
        return new StripeFeed.Id(tenant, committed.books.main(tenant));
    }

    private long keptSince(int tenant) {
        return committed
                .entries
                .progress
                .find(feed(tenant))
                .map(FeedProgress::sinceNanos)
                .orElse(Long.MAX_VALUE);
    }

    /** A run waits for Stripe's list as it does for an audit, and so fails if it cannot be read for an hour. */
    private boolean awaitsEntries(Reconciliation run) {
        int tenant = run.id().tenant();
        return committed
                .stripe
                .feeds
                .find(feed(tenant))
                .filter(feed -> feed.id().psp()
                        == committed.stripe.psp(tenant, committed.settings().psp()))
                .filter(feed -> feed.readSequence()
                        < Math.min(run.sequence(), feed.wishes().sequence()))
                .isPresent();
    }

    public List<Effect<Payments>> effects() {
        return next(Reconciliation.Stage.LEDGER).stream().map(this::audit).toList();
    }

    private List<Reconciliation> next(Reconciliation.Stage stage) {
        int proofs = (int) committed.stripe.proofs.count();
        return committed.reconciliations.byStage.due(stage.code(), deadlines, proofs + 1).stream()
                .filter(run -> !committed.stripe.proofs.contains(run.id()))
                .limit(1)
                .toList();
    }

    private List<RunCommand.StartNight> nights(Optional<LocalTime> nightly) {
        LocalTime time = nightly.orElse(USUAL_TIME);
        Deadlines calendar = deadlines.byClock();
        UtcDay today = UtcDay.at(calendar.nowNanos() - time.toNanoOfDay());
        calendar.timer().accept(today.lastNanos() + 1 + time.toNanoOfDay());
        long yesterday = today.number() - 1;
        boolean catchesUp = committed.stripe.proofs.count() < PROOFS_MAX;
        return committed.tenants().stream()
                .filter(tenant -> nightly.isPresent() || keptSince(tenant) < today.firstNanos())
                .map(tenant -> new RunCommand.StartNight(tenant, nextDay(tenant, yesterday, nightly.isEmpty())))
                .filter(night -> night.day().number() == yesterday
                        || (catchesUp && night.day().number() < yesterday))
                .toList();
    }

    private UtcDay nextDay(int tenant, long yesterday, boolean isOnlyAtStripe) {
        long first = Math.min(yesterday, UtcDay.at(keptSince(tenant)).number());
        long next = committed
                .reconciliations
                .nights
                .find(tenant)
                .map(night -> night.day().number() + 1)
                .orElse(first);
        return new UtcDay(isOnlyAtStripe ? Math.max(first, next) : next);
    }

    /** The two sides of an entry whose webhook was lost may fall into different spans. */
    private RunCommand span(Reconciliation run) {
        int tenant = run.id().tenant();
        long first = run.cursorNanos();
        List<Long> groups = Stream.of(ProviderEntry.Status.values())
                .map(status -> ProviderEntries.group(tenant, status))
                .toList();
        long last = Stream.concat(
                        Stream.of(committed.sandboxByTime, committed.oursByTime)
                                .map(book -> book.end(tenant, first, SPAN_ENTRIES)),
                        groups.stream().map(group -> committed.entries.byStatus.end(group, first, SPAN_ENTRIES)))
                .reduce(run.day().lastNanos(), Math::min);
        List<SettlementItem> book = committed.oursByTime.between(tenant, first, last, Integer.MAX_VALUE);
        Comparison atStripe = new Comparison(tenant, true, run.day(), false);
        groups.stream()
                .flatMap(group -> committed.entries.byStatus.between(group, first, last, Integer.MAX_VALUE).stream())
                .filter(entry -> entry.feed().equals(feed(tenant)))
                .forEach(entry -> atStripe.add(committed, entry));
        atStripe.findMissing(
                committed, book.stream().filter(ours -> lacksEntry(run, ours)).toList());
        atStripe.screen(committed, Integer.MAX_VALUE);
        Comparison comparison = new Comparison(tenant, false, run.day(), false);
        committed
                .sandboxByTime
                .between(tenant, first, last, Integer.MAX_VALUE)
                .forEach(theirs -> comparison.add(committed, theirs, SettlementColumns.Verdict.SUCCEEDED));
        comparison.judge(committed, Integer.MAX_VALUE);
        comparison.findMissing(
                committed,
                book.stream()
                        .filter(ours -> !committed.sandbox.contains(ours.id()))
                        .toList());
        comparison.screen(committed, Integer.MAX_VALUE);
        return new RunCommand.NoteSpan(
                run.id(),
                first,
                last,
                comparison.counts().plus(atStripe.counts()),
                Stream.concat(comparison.kept().stream(), atStripe.kept().stream())
                        .toList());
    }

    /** The retry of the first span has the time at which the run asked for Stripe's list. */
    private boolean lacksEntry(Reconciliation run, SettlementItem ours) {
        long listedNanos =
                run.retry().firstNanos() - (run.cursorNanos() == run.day().firstNanos() ? 0 : LISTING_NANOS);
        long sinceNanos = keptSince(ours.tenant());
        return ours.entryId().isEmpty()
                && ours.timeNanos() >= sinceNanos
                && ours.timeNanos() < listedNanos
                && BookEntry.of(committed, ours.tenant(), ours.kind(), ours.reference(), true)
                        .payment()
                        .filter(payment -> payment.createdAtNanos() >= sinceNanos)
                        // Format 3 booked the entry of a debit at its start, when it had no item to confirm.
                        .filter(Payment::hasRates)
                        .isPresent();
    }

    private Effect<Payments> audit(Reconciliation run) {
        int tenant = run.id().tenant();
        int attempt = run.retry().attempts();
        List<Denomination> currencies = committed.currencies(tenant);
        return new Effect<>(
                "audit " + run.sequence() + "/" + run.auditOffset() + "/" + attempt,
                new NodeCall(
                        tenant,
                        "GET " + LedgerAudit.PATH + (run.auditOffset() == 0 ? "" : "?offset=" + run.auditOffset()),
                        out -> {}),
                result -> {
                    Optional<Integer> rest = result.members()
                            .number("mismatches")
                            .map(all -> (int) Math.max(0, all - run.auditOffset()));
                    List<Mismatch> found = LedgerAudit.mismatches(result.members(), currencies);
                    return rest.orElse(0) > LedgerAudit.LISTED_MAX
                            ? new BookCommand.AddMismatches(run.id(), run.auditOffset(), found)
                            : new RunCommand.NoteAudit(run.id(), attempt, rest, found);
                });
    }
}
