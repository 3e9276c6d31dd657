package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.claims.Adjustments;
import io.windlass.features.payment.reports.EntryItems;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Mismatch.Kind;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.ProviderReport;
import io.windlass.features.wallet.orders.Denomination;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares entries of the provider with the committed book, in short steps on the partition's loop.
 * An entry that agrees leaves only its hash behind. Used once.
 */
final class Comparison {
    private static final int WAITING_BYTES = 600;

    private final int tenant;
    private final boolean isStripe;
    private final UtcDay day;
    private final boolean checksDay;
    private final SeenEntries seen = new SeenEntries();
    private final Map<SettlementItem.Id, Tally> doubtful = new LinkedHashMap<>();

    /** Our entries that have only failed attempts so far. */
    private final Map<SettlementItem.Id, SettlementItem> failed = new LinkedHashMap<>();

    private final List<Mismatch> kept = new ArrayList<>();
    private int lines;
    private int unmatched;
    private int screened;

    /** The lines of one entry. */
    private static final class Tally {
        private final SettlementItem entry;
        private final boolean hasAgreed;
        private Optional<SettlementItem> first = Optional.empty();
        private SettlementItem last;
        private int standing;
        private long surplus;

        /** Begins with a line; {@code hasAgreed} if an earlier one agreed with our book. */
        Tally(SettlementItem entry, boolean hasAgreed) {
            this.entry = entry;
            this.last = entry;
            this.hasAgreed = hasAgreed;
            this.standing = hasAgreed ? 1 : 0;
        }

        void add(SettlementItem line, boolean isReversal) {
            standing += isReversal ? -1 : 1;
            if (!isReversal && !hasAgreed && first.isEmpty()) {
                first = Optional.of(line);
            } else {
                surplus += isReversal ? -line.signed() : line.signed();
                last = line;
            }
        }
    }

    /** Compares with our entries at Stripe, or with those at the sandbox. */
    Comparison(int tenant, boolean isStripe, UtcDay day, boolean checksDay) {
        this.checksDay = checksDay;
        this.tenant = tenant;
        this.isStripe = isStripe;
        this.day = day;
    }

    /** Adds a line of the provider. A failed attempt beside a successful one is no duplicate. */
    void add(Payments committed, SettlementItem theirs, SettlementColumns.Verdict verdict) {
        lines++;
        SettlementItem.Id id = theirs.id();
        if (verdict == SettlementColumns.Verdict.FAILED) {
            if (!seen.contains(id) && booked(committed, theirs, Long.MAX_VALUE) != 0) {
                failed.putIfAbsent(id, theirs);
            }
            return;
        }
        failed.remove(id);
        boolean isFirst = seen.add(id);
        boolean isReversal = verdict == SettlementColumns.Verdict.REVERSAL;
        if (isReversal || !isFirst || !agrees(committed, theirs)) {
            doubtful.computeIfAbsent(id, absent -> new Tally(theirs, !isFirst)).add(theirs, isReversal);
        } else if (checksDay) {
            otherDay(ours(committed, theirs)).ifPresent(own -> {
                report(Kind.DATE, theirs, theirs.words() + " on " + own.date(), theirs.words(), 0);
                unmatched++;
            });
        }
    }

    /**
     * The day of an entry, if that cannot be the file's. Until Stripe has dated an entry, it may be as old as its
     * payment. The disputes of a payment share one entry, which so has no single day.
     */
    private Optional<UtcDay> otherDay(BookEntry ours) {
        return ours.item()
                .filter(item -> !item.reference().startsWith(Dispute.WITHDRAWN)
                        && !item.reference().startsWith(Dispute.REINSTATED))
                .filter(item -> {
                    boolean isUndated = isStripe && item.entryId().isEmpty();
                    long first = isUndated ? ours.payment().orElseThrow().createdAtNanos() : item.timeNanos();
                    return first > day.lastNanos()
                            || (item.timeNanos() < day.firstNanos()
                                    && !(isUndated && item.kind() == SettlementItem.Kind.REFUND));
                })
                .map(item -> UtcDay.at(item.timeNanos()));
    }

    /** Adds a kept entry of Stripe. Its status was matched when it was read, so only its amount can differ. */
    void add(Payments committed, ProviderEntry entry) {
        lines++;
        BalanceEntry.Amount theirs = entry.listed().entry().source().amount();
        if (entry.isOpen()) {
            BalanceEntry.Amount gross = entry.gross();
            kept.add(Mismatch.found(
                    Kind.OPEN,
                    entry.id().entryId(),
                    "",
                    words(gross.money(), gross.units()),
                    gross.units(),
                    gross.money()));
            unmatched++;
        } else if (entry.listed().report().filter(ProviderReport::isDispute).isEmpty()) {
            EntryItems.of(committed, new Payment.Id(tenant, entry.match().reference()), entry.listed())
                    .filter(item -> item.entryId().equals(entry.id().entryId())
                            && item.signed() + Adjustments.total(committed, item.id(), item.money()) != theirs.units())
                    .ifPresent(item -> {
                        kept.add(Mismatch.found(
                                Kind.AMOUNT,
                                item.reference(),
                                item.words(),
                                words(theirs.money(), theirs.units()),
                                theirs.units() - item.signed(),
                                theirs.money()));
                        unmatched++;
                    });
        }
    }

    /** Drops the accepted ones among the next {@code count} mismatches; false if none is left. Call it last. */
    boolean screen(Payments committed, int count) {
        List<Mismatch> next = kept.subList(screened, screened + Math.min(count, kept.size() - screened));
        List<Mismatch> left = committed.reconciliations.unaccepted(tenant, day, next);
        committed.archive().requireFetched();
        next.clear();
        next.addAll(left);
        screened += left.size();
        return screened < kept.size();
    }

    /**
     * Judges up to {@code count} entries that have waited for the last line; false if none is left.
     */
    boolean judge(Payments committed, int count) {
        fetch(
                committed,
                Stream.concat(doubtful.values().stream().map(tally -> tally.entry), failed.values().stream())
                        .limit(count)
                        .toList());
        for (int i = 0; i < count && !(doubtful.isEmpty() && failed.isEmpty()); i++) {
            if (doubtful.isEmpty()) {
                SettlementItem theirs = failed.remove(failed.keySet().iterator().next());
                seen.add(theirs.id());
                judgeFailure(committed, theirs);
            } else {
                judge(committed, doubtful.remove(doubtful.keySet().iterator().next()));
            }
        }
        return !(doubtful.isEmpty() && failed.isEmpty());
    }

    /** Reports those of our entries that no line has named. Call it after {@link #judge}. */
    void findMissing(Payments committed, List<SettlementItem> book) {
        fetch(committed, book.stream().filter(ours -> !seen.contains(ours.id())).toList());
        for (SettlementItem ours : book) {
            if (!seen.contains(ours.id())) {
                BookEntry entry = ours(committed, ours);
                long booked = booked(committed, ours, Long.MAX_VALUE);
                if (entry.item().isPresent() && !entry.isPending() && booked != 0) {
                    report(Kind.MISSING_THERE, ours, words(ours.money(), booked), "", -ours.signed());
                }
            }
        }
    }

    private void fetch(Payments committed, List<SettlementItem> entries) {
        committed.archive().readEach(entries, entry -> fetch(committed, entry.kind(), entry.reference()));
    }

    /**
     * Reads all that the judgment of an entry reads, so that a step is repeated before it begins.
     */
    BookEntry fetch(Payments committed, SettlementItem.Kind kind, String reference) {
        committed.ours.contains(SettlementItem.Id.of(tenant, kind, reference));
        return BookEntry.of(committed, tenant, kind, reference, isStripe);
    }

    boolean isStripe() {
        return isStripe;
    }

    Reconciliation.Counts counts() {
        return new Reconciliation.Counts(lines, lines - unmatched, kept.size());
    }

    List<Mismatch> kept() {
        return List.copyOf(kept);
    }

    /** The mismatches, and the entries that may become one. */
    int doubts() {
        return kept.size() + doubtful.size() + failed.size();
    }

    long memoryBytes() {
        return seen.memoryBytes() + (long) WAITING_BYTES * doubts();
    }

    private void judge(Payments committed, Tally tally) {
        if (tally.standing <= 0) {
            judgeFailure(committed, tally.entry);
            return;
        }
        tally.first
                .filter(theirs -> !agrees(committed, theirs))
                .ifPresent(theirs -> reportDifference(committed, theirs));
        if (tally.standing > 1) {
            report(
                    Kind.DUPLICATE,
                    tally.last,
                    "",
                    tally.last.words() + ", " + tally.standing + " lines",
                    tally.surplus);
            unmatched += tally.standing - 1;
        }
    }

    private void judgeFailure(Payments committed, SettlementItem theirs) {
        SettlementItem ours = ours(committed, theirs).item().orElse(theirs);
        long booked = booked(committed, ours, Long.MAX_VALUE);
        if (booked != 0) {
            report(Kind.STATUS, ours, words(ours.money(), booked), theirs.words() + Mismatch.FAILED, -ours.signed());
            unmatched++;
        }
    }

    /** An entry that the provider took back on a later day still belongs in the file of its own. */
    private boolean agrees(Payments committed, SettlementItem theirs) {
        BookEntry ours = ours(committed, theirs);
        if (isStripe
                && ours.item().isEmpty()
                && ours.payment().filter(one -> isDebit(one, ours, theirs)).isPresent()) {
            return true;
        }
        long booked = ours.signedAt(day.lastNanos()) + Adjustments.total(committed, theirs.id(), theirs.money());
        return booked != 0
                && booked == theirs.signed()
                && ours.item().map(item -> item.money().equals(theirs.money())).orElse(true);
    }

    /** Stripe lists a debit from its start, while it runs and also if it fails later. */
    private static boolean isDebit(Payment payment, BookEntry ours, SettlementItem theirs) {
        return (payment.status() == Payment.Status.PROCESSING
                        || ours.failedAtNanos().isPresent())
                && payment.amount() == theirs.signed()
                && payment.money().equals(theirs.money());
    }

    private void reportDifference(Payments committed, SettlementItem theirs) {
        BookEntry ours = ours(committed, theirs);
        unmatched++;
        if (ours.signedAt(day.lastNanos()) != 0) {
            SettlementItem item = ours.item().orElseThrow();
            report(
                    Kind.AMOUNT,
                    theirs,
                    words(item.money(), booked(committed, item, day.lastNanos())),
                    theirs.words(),
                    theirs.signed() - item.signed());
            return;
        }
        Optional<Payment> unbooked = ours.payment()
                .filter(payment -> theirs.kind() == SettlementItem.Kind.CHARGE)
                .filter(payment -> payment.id().paymentId().equals(theirs.reference()));
        Optional<String> status = ours.item()
                .map(item -> "FAILED")
                .or(() -> unbooked.map(payment -> payment.status().word()));
        report(
                status.isPresent() ? Kind.STATUS : Kind.MISSING_HERE,
                theirs,
                status.orElse(""),
                theirs.words(),
                theirs.signed());
    }

    private BookEntry ours(Payments committed, SettlementItem entry) {
        return BookEntry.of(committed, tenant, entry.kind(), entry.reference(), isStripe);
    }

    /** The signed amount that our book had for an entry at {@code nanos}, with its corrections. */
    private long booked(Payments committed, SettlementItem entry, long nanos) {
        return ours(committed, entry).signedAt(nanos) + Adjustments.total(committed, entry.id(), entry.money());
    }

    private static String words(Denomination money, long signed) {
        return money.format(signed) + " " + money.code();
    }

    private void report(Kind kind, SettlementItem entry, String ours, String theirs, long difference) {
        kept.add(Mismatch.found(kind, entry.reference(), ours, theirs, difference, entry.money()));
    }
}
