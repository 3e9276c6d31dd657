package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.reconciliation.SettlementFile.Line;
import io.windlass.features.payment.state.SettlementItem.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The heading of a settlement file, which reads the rows below it. Among its names are those of <a
 * href="https://docs.stripe.com/reports/report-types">Stripe's itemized reports</a>.
 */
final class SettlementColumns {
    private static final List<String> REFERENCES =
            List.of(
                    "paymentmetadatapaymentid",
                    "paymentidmetadata",
                    "reference",
                    "paymentid",
                    "merchantreference",
                    "orderreference",
                    "payment");
    private static final List<String> REFUND_REFERENCES =
            List.of("refundmetadatarefundid", "refundidmetadata", "refundid");
    private static final List<String> PROVIDER_IDS =
            List.of("sourceid", "source", "balancetransactionid");
    private static final List<String> STRIPE_NAMES =
            List.of("reportingcategory", "balancetransactionid", "availableonutc");
    private static final List<String> AMOUNTS = List.of("amount", "gross", "grossamount", "betrag");
    private static final List<String> TYPES = List.of("reportingcategory", "type", "kind", "typ");
    private static final List<String> CURRENCIES =
            List.of("currency", "waehrung", "währung", "ccy");
    private static final List<String> STATES = List.of("status", "state");

    private static final Pattern SUM =
            Pattern.compile("(?i)((grand |sub)?totals?|sum|summe|gesamt):?");
    private static final Pattern SKIPPED_TYPE =
            Pattern.compile(
                    "(payout|transfer|platform_earning)(_[a-z_]+)?"
                            + "|([a-z]+_)?fee(_[a-z]+)?|.{0,30}reserve.*");
    private static final Pattern BUYER_TYPE =
            Pattern.compile("charge|payment|(payment_)?refund|dispute(_reversal)?");

    /** Money that moves for a payment without a charge or refund of ours. */
    private static final Pattern UNBOOKED_TYPE =
            Pattern.compile("(dispute|chargeback|partial_capture)(_reversal)?|(other_)?adjustment");

    private static final Pattern CHARGE_REVERSAL =
            Pattern.compile("charge_failure|payment_failure_refund");
    private static final String REFUND_REVERSAL = "refund_failure";
    private static final Pattern FAILURE = Pattern.compile("fail|cancel|declin|refus");

    private final boolean isStripe;
    private final int reference;
    private final int refund;
    private final int providerId;
    private final int amount;
    private final int currency;
    private final int buyerAmount;
    private final int buyerCurrency;
    private final int type;
    private final int state;

    SettlementColumns(List<String> cells) {
        List<String> names =
                cells.stream()
                        .map(cell -> cell.toLowerCase(Locale.ROOT).replaceAll("[^a-zä]", ""))
                        .toList();
        isStripe = find(names, STRIPE_NAMES) >= 0;
        int named = find(names, REFERENCES);
        reference = named >= 0 || isStripe ? named : names.indexOf("id");
        refund = find(names, REFUND_REFERENCES);
        providerId = isStripe ? find(names, PROVIDER_IDS) : -1;
        amount = find(names, AMOUNTS);
        currency = find(names, CURRENCIES);
        buyerAmount = names.indexOf("customerfacingamount");
        buyerCurrency = names.indexOf("customerfacingcurrency");
        type = find(names, TYPES);
        state = find(names, STATES);
    }

    private static int find(List<String> names, List<String> wanted) {
        return wanted.stream()
                .mapToInt(names::indexOf)
                .filter(at -> at >= 0)
                .findFirst()
                .orElse(-1);
    }

    /** Whether the cells name a reference and an amount. */
    boolean isHeading() {
        return reference >= 0 && amount >= 0;
    }

    /** Whether the cells head a report of Stripe that was exported without our ids. */
    boolean lacksMetadata() {
        return isStripe && reference < 0 && amount >= 0;
    }

    /** Whether a row takes an earlier charge or refund back. */
    boolean isReversal(List<String> row) {
        return type(row).equals(REFUND_REVERSAL) || CHARGE_REVERSAL.matcher(type(row)).matches();
    }

    /** Reads a row; empty for notes, sums, and money that no buyer paid or got. */
    Optional<Line> line(List<String> row, int number) {
        // Our books have the buyer's currency, which the provider may convert.
        boolean isConverted =
                !cell(row, buyerAmount).isEmpty() && !cell(row, buyerCurrency).isEmpty();
        String money = cell(row, isConverted ? buyerAmount : amount);
        String code = cell(row, isConverted ? buyerCurrency : currency).toUpperCase(Locale.ROOT);
        Kind kind = kind(row);
        String name = reference(row, kind);
        boolean isNote = code.isEmpty() && money.chars().noneMatch(Character::isDigit);
        boolean isSum = SUM.matcher(type(row).isEmpty() ? name : type(row)).matches();
        if (name.isEmpty() || isNote || isSum || SKIPPED_TYPE.matcher(type(row)).matches()) {
            return Optional.empty();
        }
        boolean isFailed =
                isReversal(row)
                        || FAILURE.matcher(cell(row, state).toLowerCase(Locale.ROOT)).find();
        return Optional.of(new Line(number, kind, name, money, code, isFailed));
    }

    private Kind kind(List<String> row) {
        if (isReversal(row)) {
            return type(row).equals(REFUND_REVERSAL) ? Kind.REFUND : Kind.CHARGE;
        }
        boolean isNegative =
                cell(row, amount).chars().anyMatch(c -> c == '-' || c == '−' || c == '(');
        return isNegative || type(row).contains("refund") ? Kind.REFUND : Kind.CHARGE;
    }

    /** Our id of the entry; the provider's for one that was made there, and so has none of ours. */
    private String reference(List<String> row, Kind kind) {
        String payment = SandboxFile.unguarded(cell(row, reference));
        String theirs = BUYER_TYPE.matcher(type(row)).matches() ? cell(row, providerId) : "";
        if (UNBOOKED_TYPE.matcher(type(row)).matches()) {
            String subject = firstOf(payment, theirs);
            return subject.isEmpty() ? "" : type(row) + " " + subject;
        }
        return kind == Kind.REFUND
                ? firstOf(SandboxFile.unguarded(cell(row, refund)), firstOf(theirs, payment))
                : firstOf(payment, theirs);
    }

    private static String firstOf(String one, String other) {
        return one.isEmpty() ? other : one;
    }

    private String type(List<String> row) {
        return cell(row, type).toLowerCase(Locale.ROOT);
    }

    private static String cell(List<String> row, int at) {
        return at < 0 || at >= row.size() ? "" : row.get(at).strip();
    }
}
