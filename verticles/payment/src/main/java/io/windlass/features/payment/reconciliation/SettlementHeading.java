package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.state.Payment;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The heading of a settlement file. Among its names are those of <a
 * href="https://docs.stripe.com/reports/report-types">Stripe's itemized reports</a>.
 */
final class SettlementHeading {
    private static final List<String> REFERENCES = List.of(
            "paymentmetadatapaymentid",
            "paymentidmetadata",
            "reference",
            "paymentid",
            "merchantreference",
            "orderreference",
            "payment");
    private static final List<String> REFUND_REFERENCES =
            List.of("refundmetadatarefundid", "refundidmetadata", "refundid");
    private static final List<String> PROVIDER_IDS = List.of("sourceid", "source", "balancetransactionid");
    private static final List<String> STRIPE_NAMES =
            List.of("reportingcategory", "balancetransactionid", "availableonutc");
    private static final List<String> AMOUNTS = List.of("amount", "gross", "grossamount", "betrag");
    private static final List<String> TYPES =
            List.of("reportingcategory", "type", "kind", "typ", "transactiontype", "recordtype");
    private static final List<String> CURRENCIES = List.of("currency", "waehrung", "währung", "ccy");
    private static final List<String> STATES = List.of("status", "state", "result", "outcome");
    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final int SHOWN_CHARS_MAX = 300;

    final List<String> cells;
    final boolean isStripe;
    final int reference;
    final int refund;
    final int providerId;
    final int amount;
    final int currency;
    final int buyerAmount;
    final int buyerCurrency;
    final int type;
    final int state;
    private final List<String> names;
    private final FileOptions options;
    private final List<String> troubles = new ArrayList<>();

    SettlementHeading(List<String> cells, FileOptions options) {
        this.cells = cells;
        this.options = options;
        names = cells.stream().map(SettlementHeading::name).toList();
        isStripe = find(STRIPE_NAMES) >= 0;
        reference = column("reference", find(REFERENCES) >= 0 || isStripe ? find(REFERENCES) : names.indexOf("id"));
        amount = column("amount", find(AMOUNTS));
        refund = find(REFUND_REFERENCES);
        providerId = isStripe ? find(PROVIDER_IDS) : -1;
        currency = column("currency", findOrResembling("currency", CURRENCIES));
        boolean isOwnChoice = options.column("amount").isPresent();
        buyerAmount = isOwnChoice ? -1 : names.indexOf("customerfacingamount");
        buyerCurrency = isOwnChoice ? -1 : names.indexOf("customerfacingcurrency");
        type = column("type", find(TYPES));
        state = column("status", findOrResembling("status", STATES));
    }

    private static String name(String cell) {
        return NO_LETTER.matcher(cell.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    private int find(List<String> wanted) {
        return wanted.stream()
                .mapToInt(names::indexOf)
                .filter(at -> at >= 0)
                .findFirst()
                .orElse(-1);
    }

    /**
     * A column such as {@code Payment Status} must not go unread, and neither is one of two
     * guessed.
     */
    private int findOrResembling(String role, List<String> wanted) {
        int exact = find(wanted);
        List<String> alike = names.stream()
                .filter(name -> name.contains(role) && !name.startsWith("customerfacing"))
                .toList();
        if (exact < 0 && alike.size() > 1 && options.column(role).isEmpty()) {
            troubles.add("several columns may hold the " + role + ": name one with " + role + "_column");
        }
        return exact >= 0 || alike.isEmpty() ? exact : names.indexOf(alike.get(0));
    }

    private int column(String role, int usual) {
        Optional<String> named = options.column(role);
        int at = named.map(heading -> heading.isEmpty() ? -1 : names.indexOf(name(heading)))
                .orElse(usual);
        if (at >= 0 && names.lastIndexOf(names.get(at)) != at) {
            troubles.add("two columns have the heading of the " + role + ": rename one");
        } else if (at < 0 && named.filter(heading -> !heading.isEmpty()).isPresent()) {
            troubles.add(
                    "the column '" + Payment.Attempt.shortened(named.get()) + "' of " + role + "_column is missing");
        } else if (at < 0 && role.equals("reference") && isStripe) {
            troubles.add("Stripe's report has no payment ids: export it with the columns"
                    + " payment_metadata[payment_id] and refund_metadata[refund_id]");
        } else if (at < 0 && (role.equals("reference") || role.equals("amount"))) {
            troubles.add("the column of the " + role + " is missing: name it with " + role + "_column");
        }
        return at;
    }

    /** Whether the cells name a reference and an amount. */
    boolean isHeading() {
        return reference >= 0 && amount >= 0;
    }

    /** Whether they name one of the two, and so are the likeliest heading of a file without one. */
    boolean isPartial() {
        return cells.size() > 1 && (reference >= 0 || amount >= 0);
    }

    /** The reason why the rows below it cannot be read, if there is one. */
    Optional<String> trouble() {
        String shown = String.join(", ", cells);
        return troubles.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join("; ", troubles)
                        + ". The CSV heading has: "
                        + shown.codePoints()
                                .limit(SHOWN_CHARS_MAX)
                                .filter(c -> !Character.isISOControl(c))
                                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append));
    }
}
