package io.windlass.features.wallet.standing;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;

/**
 * A striped account whose stripes are frozen and report their balances before it is closed.
 *
 * @param name of the account
 * @param waiting how many stripes have not reported
 * @param posted the sum of the reported balances
 * @param hasReserved whether one of these stripes has money held or incoming
 */
public record Closing(Id128 name, int waiting, long posted, boolean hasReserved) {
    public static final RecordTable<Id128, Closing> ROWS =
            RecordTable.of("closing-accounts", Id128.class, Closing.class);

    public Closing plus(Balances stripe) {
        return new Closing(
                name,
                waiting - 1,
                posted + stripe.posted(),
                hasReserved || stripe.held() != 0 || stripe.incoming() != 0);
    }

    public boolean isEmpty() {
        return posted == 0 && !hasReserved;
    }
}
