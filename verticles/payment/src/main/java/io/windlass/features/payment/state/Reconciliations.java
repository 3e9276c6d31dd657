package io.windlass.features.payment.state;

import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.table.TableSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The tables of reconciliations, their mismatches and corrections. */
public final class Reconciliations {
    /** A day counts as unreconciled for a week after its last run. */
    private static final long ALERT_NANOS = 7 * 86_400_000_000_000L;

    public final Records<Reconciliation.Id, Reconciliation> all;
    public final Records<Reconciliation.Id, Kept> kept;
    public final Records<Mismatch.Id, Mismatch> mismatches;
    public final Records<Correction.Id, Correction> corrections;
    public final Records<Correction.Id, Correction.Adjustment> adjustments;
    public final Records<Integer, LastNight> nights;
    public final Records<Accepted.Id, Accepted> accepted;
    public final GroupIndex<Reconciliation> byTenant;
    public final GroupIndex<Reconciliation> byStage;
    private final SortedRecords<Reconciliation> runsByTime;

    /** The number of stored mismatches of a reconciliation. */
    public record Kept(Reconciliation.Id id, int count) {
        static final RecordTable<Reconciliation.Id, Kept> ROWS =
                RecordTable.of("payment-reconciliations", Reconciliation.Id.class, Kept.class);
    }

    /** The newest day of a tenant that a nightly run covers. */
    public record LastNight(int tenant, UtcDay day) {
        static final RecordTable<Integer, LastNight> ROWS =
                RecordTable.of("payment-nights", Integer.class, LastNight.class);
    }

    /** A difference that later reconciliations leave out. */
    public record Accepted(Id id) {
        static final RecordTable<Id, Accepted> ROWS =
                RecordTable.of("payment-accepted-mismatches", Id.class, Accepted.class);

        /** Names a difference. That of an account lasts, so it has no day. */
        public record Id(int tenant, long day, Mismatch.Kind kind, String reference, long difference, String currency) {
            public static Id of(int tenant, UtcDay day, Mismatch one) {
                return new Id(
                        tenant,
                        one.kind() == Mismatch.Kind.LEDGER || one.kind() == Mismatch.Kind.BALANCE ? 0 : day.number(),
                        one.kind(),
                        one.reference(),
                        one.difference(),
                        one.money().code());
            }
        }
    }

    Reconciliations(TableSource source) {
        this.accepted = Accepted.ROWS.in(source);
        this.all = Reconciliation.ROWS.in(source);
        this.kept = Kept.ROWS.in(source);
        this.mismatches = Mismatch.ROWS.in(source);
        this.corrections = Correction.ROWS.in(source);
        this.adjustments = Correction.Adjustment.ROWS.in(source);
        this.nights = LastNight.ROWS.in(source);
        this.byTenant = new GroupIndex<>(all, one -> one.id().tenant(), Reconciliation::sequence);
        this.runsByTime = all.sortedBy(one -> one.retry().firstNanos(), Reconciliation::isEndedRun);
        this.byStage = new GroupIndex<>(
                all, one -> one.stage().code(), one -> one.retry().nextNanos());
    }

    /** Stores a reconciliation with further mismatches. Called by events only. */
    public void put(Reconciliation reconciliation, List<Mismatch> found) {
        all.put(reconciliation);
        keep(reconciliation.id(), found);
    }

    /** Numbers and stores mismatches. Called by events only. */
    public void keep(Reconciliation.Id id, List<Mismatch> found) {
        int count = kept.find(id).map(Kept::count).orElse(0);
        for (Mismatch one : found) {
            mismatches.put(one.with(new Mismatch.Id(id.tenant(), id.reconciliationId(), ++count), ""));
        }
        kept.put(new Kept(id, count));
    }

    /** Those of a day's mismatches that nobody has accepted. */
    public List<Mismatch> unaccepted(int tenant, UtcDay day, List<Mismatch> found) {
        return found.stream()
                .filter(one -> !accepted.contains(Accepted.Id.of(tenant, day, one)))
                .toList();
    }

    /** The days of all tenants whose last run has recently failed or found mismatches. Committed rows in memory. */
    public long unreconciledDays(Deadlines deadlines) {
        Set<LastNight> seen = new HashSet<>();
        return runsByTime.between(deadlines.nowNanos() - ALERT_NANOS, Long.MAX_VALUE, Integer.MAX_VALUE).stream()
                .sorted(Comparator.comparingLong(Reconciliation::sequence).reversed())
                .filter(run -> seen.add(new LastNight(run.id().tenant(), run.day())))
                .filter(run -> run.stage() == Reconciliation.Stage.FAILED
                        || run.counts().mismatches() > 0)
                .filter(run -> !deadlines.isDue(run.retry().firstNanos() + ALERT_NANOS))
                .count();
    }
}
