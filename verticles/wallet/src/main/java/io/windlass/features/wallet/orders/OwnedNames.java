package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.Reversals.RefundedPayment;
import io.windlass.features.wallet.ledger.Transfer;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names that hotels and payments give their accounts and their transfers. */
public final class OwnedNames {
    /** The platform's account for the commission of stays, followed by the currency. */
    public static final String COMMISSION = RefundedPayment.HOTEL + "commission:";

    private static final String HOTEL = RefundedPayment.HOTEL;
    private static final String PAYMENTS = "payments:";

    /** The prefixes of their accounts, on whose affinity they rely. */
    public static final Set<String> PREFIXES = Set.of(HOTEL, PAYMENTS);

    /** The id of a reservation, which is its hotel and 64 bits in base 36, and the number of the movement. */
    private static final Pattern OF_STAY = Pattern.compile("([^:]+:[0-9a-z]+)-[cf]?[0-9].*");

    /** Tells such a reservation from a word or a date, in older transfers without metadata. */
    private static final Pattern RESERVATION = Pattern.compile("[^:]+:(?=.*[a-z])[0-9a-z]{11,13}");

    /** A sequence, an index and an attempt. */
    private static final Pattern OF_PAYMENT = Pattern.compile(PAYMENTS + "[0-9]+(-(0|[1-9][0-9]*)){2}");

    private OwnedNames() {}

    /** Whether both accounts belong to hotels or payments, so that no guest or buyer takes part. */
    public static boolean isInternal(Transfer transfer) {
        List<String> accounts = List.of(transfer.from().text(), transfer.to().text());
        return accounts.stream().allMatch(one -> one.startsWith(PAYMENTS))
                || accounts.stream().anyMatch(one -> one.startsWith(COMMISSION));
    }

    /** Whether a hotel or a payment has ordered a transfer. Its event has no other mark of that. */
    public static boolean isOrdered(Transfer transfer) {
        return isOrdered(transfer, transfer.from().text())
                || isOrdered(transfer, transfer.to().text());
    }

    private static boolean isOrdered(Transfer transfer, String account) {
        String id = transfer.id().words();
        if (account.startsWith(HOTEL) && id.startsWith(account.substring(HOTEL.length()) + ":")) {
            Matcher stay = OF_STAY.matcher(id);
            String labelled = transfer.note().metadata().texts().get("reservation_id");
            return stay.matches()
                    && (stay.group(1).equals(labelled)
                            || RESERVATION.matcher(stay.group(1)).matches());
        }
        return account.startsWith(PAYMENTS) && OF_PAYMENT.matcher(id).matches();
    }
}
