package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.Transfer;
import java.util.Set;
import java.util.regex.Pattern;

/** The names that hotels and payments give their accounts and their transfers. */
public final class OwnedNames {
    private static final String HOTEL = "hotel:";
    private static final String PAYMENTS = "payments:";

    /** The prefixes of their accounts, on whose affinity they rely. */
    public static final Set<String> PREFIXES = Set.of(HOTEL, PAYMENTS);

    /** The id of a reservation, which is its hotel and 64 bits in base 36, and the number of the movement. */
    private static final Pattern OF_STAY = Pattern.compile("[^:]+:[0-9a-z]{8,13}-[cf]?[0-9].*");

    private OwnedNames() {}

    /** Whether a hotel or a payment has ordered a transfer. Its event has no other mark of that. */
    public static boolean isOrdered(Transfer transfer) {
        String id = transfer.id().words();
        return isOrdered(id, transfer.from().text())
                || isOrdered(id, transfer.to().text());
    }

    private static boolean isOrdered(String id, String account) {
        if (account.startsWith(HOTEL) && id.startsWith(account.substring(HOTEL.length()) + ":")) {
            return OF_STAY.matcher(id).matches();
        }
        return account.startsWith(PAYMENTS) && id.startsWith(PAYMENTS);
    }
}
