package io.windlass.features.payment.reconciliation;

import io.windlass.base.csv.Row;
import io.windlass.features.payment.settlement.SettlementItem.Kind;
import io.windlass.features.payment.state.Payment;
import io.windlass.kernel.field.Read;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads the rows below the heading of a settlement file. It refuses a word that it does not know.
 */
final class SettlementColumns {
    private static final Pattern SUM = Pattern.compile("(?i)((grand |sub)?totals?|sum|summe|gesamt):?");
    private static final Pattern SKIPPED_TYPE = Pattern.compile(
            "(payout|transfer|platform_earning)(_[a-z_]+)?" + "|([a-z]+_)?fee(_[a-z]+)?|.{0,30}reserve.*");
    private static final Set<String> CHARGE_TYPES =
            Set.of("", "charge", "payment", "sale", "capture", "purchase", "settled", "zahlung");
    private static final Set<String> REFUND_TYPES =
            Set.of("refund", "refunded", "payment_refund", "partial_refund", "erstattung", "rückerstattung");

    /** Money that moves for a payment without a charge or refund of ours. */
    private static final Pattern UNBOOKED_TYPE =
            Pattern.compile("(dispute|chargeback|partial_capture)(_reversal)?|(other_)?adjustment");

    private static final Set<String> CHARGE_REVERSALS = Set.of("charge_failure", "payment_failure_refund");
    private static final String REFUND_REVERSAL = "refund_failure";
    private static final Set<String> SUCCESSES = Set.of(
            "",
            "succeeded",
            "success",
            "successful",
            "paid",
            "settled",
            "captured",
            "completed",
            "complete",
            "processed",
            "booked",
            "available",
            "done",
            "ok",
            "erfolgreich",
            "bezahlt",
            "gebucht");
    private static final Pattern FAILURE =
            Pattern.compile("fail|cancel|declin|refus|reject|denied|error|void|revers|expired|unpaid");

    private static final Pattern FAILED =
            Pattern.compile("(?i)failed|cancell?ed|declined|refused|rejected|denied|voided|expired");

    private final SettlementHeading heading;
    private final boolean lacksStatus;
    private final Set<String> charges;
    private final Set<String> refunds;
    private final Set<String> successes;
    private final Set<String> failures;
    private final Set<String> skipped;

    /** The meanings of a line. */
    enum Verdict {
        /** The provider made the entry. */
        SUCCEEDED,
        /** An attempt failed. */
        FAILED,
        /** The provider took an earlier line back. */
        REVERSAL,
        /** Money that no buyer paid or got. */
        SKIPPED
    }

    /**
     * A line of the file.
     *
     * @param row its number in a spreadsheet, from 1
     * @param reference empty if the row has none
     * @param currency empty if the file has no such column
     */
    record Line(long row, Kind kind, String reference, SettledAmount amount, String currency, Verdict verdict) {}

    SettlementColumns(SettlementHeading heading, FileOptions options) {
        this.heading = heading;
        lacksStatus = heading.state < 0 && options.column("status").isEmpty();
        charges = options.words("charge_types");
        refunds = options.words("refund_types");
        successes = options.words("succeeded_statuses");
        failures = options.words("failed_statuses");
        skipped = options.words("skipped");
    }

    /** Reads a row; empty for a note, a sum or a repeated heading. */
    Read<Optional<Line>> line(Row row, long number) {
        // Our books have the buyer's currency, which the provider may convert.
        boolean isConverted = !row.cell(heading.buyerAmount).isEmpty()
                && !row.cell(heading.buyerCurrency).isEmpty();
        String money = row.cell(isConverted ? heading.buyerAmount : heading.amount);
        String code =
                row.cell(isConverted ? heading.buyerCurrency : heading.currency).toUpperCase(Locale.ROOT);
        String type = FileOptions.word(row.cell(heading.type));
        boolean isNote = code.isEmpty() && money.chars().noneMatch(Character::isDigit);
        if (isNote || row.cells().equals(heading.cells) || isSum(row, type)) {
            return Read.good(Optional.empty());
        }
        if (row.cells().size() > heading.cells.size()) {
            return unreadable("it has "
                    + row.cells().size()
                    + " cells and the heading "
                    + heading.cells.size()
                    + ": quote a cell that contains the separator");
        }
        Optional<SettledAmount> amount = SettledAmount.of(money);
        boolean isNegative = SettledAmount.of(row.cell(heading.amount))
                .filter(SettledAmount::isNegative)
                .isPresent();
        Kind kind = kind(type, isNegative);
        String name = reference(row, type, kind);
        if (isSkipped(row, type, name)) {
            return Read.good(amount.map(known -> new Line(number, kind, name, known, code, Verdict.SKIPPED)));
        }
        if (amount.isEmpty()) {
            return unreadable("'" + Payment.Attempt.shortened(money) + "' is not an amount");
        }
        Optional<String> doubt = doubt(row, code);
        if (doubt.isPresent()) {
            return unreadable(doubt.get());
        }
        return verdict(type, FileOptions.word(row.cell(heading.state)), kind)
                .then(verdict -> Read.good(Optional.of(new Line(number, kind, name, amount.get(), code, verdict))));
    }

    /**
     * The reason why a row with a reference cannot count as a success in the payment's currency.
     */
    private Optional<String> doubt(Row row, String code) {
        if (row.cell(heading.reference).isEmpty() || heading.isStripe) {
            return Optional.empty();
        }
        if (heading.currency >= 0 && code.isEmpty()) {
            return Optional.of("the currency is empty");
        }
        return IntStream.range(0, lacksStatus ? row.cells().size() : 0)
                .filter(at -> at != heading.reference
                        && at != heading.type
                        && FAILED.matcher(row.cell(at)).matches())
                .mapToObj(at -> "'" + row.cell(at) + "' looks like a status: name its column in status_column")
                .findFirst();
    }

    private boolean isSum(Row row, String type) {
        String reference = row.cell(heading.reference);
        return reference.isEmpty()
                ? row.cells().stream().anyMatch(cell -> SUM.matcher(cell).matches())
                : SUM.matcher(type.isEmpty() ? reference : row.cell(heading.type))
                        .matches();
    }

    /** Stripe has many categories of its own; those without a payment are no buyer's. */
    private boolean isSkipped(Row row, String type, String name) {
        return skipped.contains(type)
                || skipped.contains(FileOptions.word(row.cell(heading.state)))
                || (!isBuyers(type) && (SKIPPED_TYPE.matcher(type).matches() || (heading.isStripe && name.isEmpty())));
    }

    private boolean isBuyers(String type) {
        return CHARGE_TYPES.contains(type)
                || REFUND_TYPES.contains(type)
                || charges.contains(type)
                || refunds.contains(type)
                || isReversal(type);
    }

    private static boolean isReversal(String type) {
        return type.equals(REFUND_REVERSAL) || CHARGE_REVERSALS.contains(type);
    }

    private Read<Verdict> verdict(String type, String status, Kind kind) {
        if (!isBuyers(type) && !heading.isStripe && !UNBOOKED_TYPE.matcher(type).matches()) {
            return unreadable("the type '"
                    + Payment.Attempt.shortened(type)
                    + "' is unknown: list it in charge_types, refund_types or skipped");
        }
        if (isReversal(type)) {
            return Read.good(Verdict.REVERSAL);
        }
        // In Stripe's balance history, pending only means that the money is not available yet.
        boolean isSuccess = SUCCESSES.contains(status)
                || (heading.isStripe && status.equals("pending"))
                || (kind == Kind.REFUND && status.equals("refunded"));
        if (successes.contains(status) || (isSuccess && !failures.contains(status))) {
            return Read.good(Verdict.SUCCEEDED);
        }
        return failures.contains(status) || FAILURE.matcher(status).find()
                ? Read.good(Verdict.FAILED)
                : unreadable("the status '"
                        + Payment.Attempt.shortened(status)
                        + "' is unknown: list it in succeeded_statuses,"
                        + " failed_statuses or skipped");
    }

    private Kind kind(String type, boolean isNegative) {
        if (isReversal(type)) {
            return type.equals(REFUND_REVERSAL) ? Kind.REFUND : Kind.CHARGE;
        }
        return isNegative
                        || refunds.contains(type)
                        || (REFUND_TYPES.contains(type) && !charges.contains(type))
                        || type.equals("chargeback")
                ? Kind.REFUND
                : Kind.CHARGE;
    }

    /** Our id of the entry; the provider's for one that was made there, and so has none of ours. */
    private String reference(Row row, String type, Kind kind) {
        String payment = SandboxFile.unguarded(row.cell(heading.reference));
        String theirs = row.cell(heading.providerId);
        if (!isBuyers(type)) {
            String subject = type.startsWith("dispute") ? firstOf(payment, theirs) : payment;
            return subject.isEmpty() ? "" : type.replace("chargeback", "dispute") + " " + subject;
        }
        return kind == Kind.REFUND
                ? firstOf(SandboxFile.unguarded(row.cell(heading.refund)), firstOf(theirs, payment))
                : firstOf(payment, theirs);
    }

    private static String firstOf(String one, String other) {
        return one.isEmpty() ? other : one;
    }

    private static <T> Read<T> unreadable(String reason) {
        return Read.bad(Upload.UNREADABLE, "", reason);
    }
}
