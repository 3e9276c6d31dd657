package io.windlass.features.wallet.packed;

import io.windlass.base.check.Invariant;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The wire numbers of the error codes for malformed transfers; never reused. */
public final class MalformedCodes {
    private static final Map<String, Integer> NUMBERS = Map.of(
            Transfer.SAME_ACCOUNT,
            1_100,
            Amounts.UNKNOWN_CURRENCY,
            1_101,
            Amounts.NOT_POSITIVE,
            1_102,
            Transfer.ID_IN_FUTURE,
            1_103,
            PackedTransfers.UNKNOWN_HANDLE,
            1_104,
            PackedTransfers.UNSUPPORTED,
            1_105,
            Malformed.FORBIDDEN,
            1_106,
            FieldType.INVALID_FIELD,
            1_112);

    private MalformedCodes() {}

    /** All error codes, sorted by name. */
    public static SortedMap<String, Integer> all() {
        return new TreeMap<>(NUMBERS);
    }

    static int number(String code) {
        Integer number = NUMBERS.get(code);
        Invariant.hold(number != null, "a malformed transfer has a code without a number");
        return number;
    }
}
