package io.windlass.features.wallet.legacy;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Reversals;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.standing.TransferOwner;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises the transfers that hotels and payments have ordered up to format 5. Their events name no owner. */
public final class ReleasedOwners {
    private static final String HOTEL = "hotel:";
    private static final String COMMISSION = HOTEL + "commission:";
    private static final String PAYMENTS = "payments:";
    private static final int PAYMENTS_SYSTEM = 7;

    /** The id of a reservation, which is its hotel and 64 bits in base 36, and the number of the movement. */
    private static final Pattern OF_STAY = Pattern.compile("([^:]+:[0-9a-z]+)-[cf]?[0-9].*");

    /** Tells such a reservation from a word or a date, in older transfers without metadata. */
    private static final Pattern RESERVATION = Pattern.compile("[^:]+:(?=.*[a-z])[0-9a-z]{11,13}");

    /** A sequence, an index and an attempt. */
    private static final Pattern OF_PAYMENT = Pattern.compile(PAYMENTS + "[0-9]+(-(0|[1-9][0-9]*)){2}");

    private ReleasedOwners() {}

    /** The owner of an older transfer. A stay learns of the reversals of its payment with its next refund. */
    public static Optional<TransferOwner> of(Transfer transfer) {
        List<String> accounts = List.of(transfer.from().text(), transfer.to().text());
        boolean isCommission = accounts.stream().anyMatch(one -> one.startsWith(COMMISSION));
        return accounts.stream()
                .filter(one -> isOrdered(transfer, one))
                .findFirst()
                .map(one -> new TransferOwner(
                        one.startsWith(HOTEL) ? "/v1/reservations" : "/v1/payments",
                        new TransferOwner.Listener(PAYMENTS_SYSTEM, PAYMENTS, 0),
                        Optional.empty(),
                        one.startsWith(HOTEL) && !isCommission));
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

    /** The minor units of an older payment that neither refunds nor reversals have brought back. */
    public static long rest(Reversals reversals, Transfer reversal) {
        return sums(reversals, reversal)
                .filter(sums -> sums.refunded() > 0)
                .map(sums -> reversal.note().original().orElseThrow().amount() - sums.refunded() - sums.reversed())
                .orElse(Long.MAX_VALUE);
    }

    /** The minor units of an older payment's reversals that its stay has not deducted; no limit if it knows of none. */
    public static long undeducted(Reversals reversals, Reversal.Id payment, Id128 hotel) {
        RefundedPayment sums = new RefundedPayment(reversals, payment, hotel);
        return sums.reported() == 0 ? Long.MAX_VALUE : sums.reversed() - sums.reported();
    }

    /** Whether a transfer may be the reversal of an older payment of a stay. */
    public static boolean isGoodwill(Transfer transfer) {
        return transfer.note().owner().isEmpty()
                && transfer.note().original().isPresent()
                && transfer.from().text().startsWith(HOTEL);
    }

    private static Optional<RefundedPayment> sums(Reversals reversals, Transfer reversal) {
        return reversal.note()
                .original()
                .filter(any -> isGoodwill(reversal))
                .map(original -> new RefundedPayment(
                        reversals,
                        Reversal.Id.of(reversal, original),
                        reversal.from().name()));
    }
}
