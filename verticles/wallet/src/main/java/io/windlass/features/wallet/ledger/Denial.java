package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * A refusal as it is logged: rejection u8 | available u64.
 *
 * @param why the reason
 * @param available the source's available balance in minor units if funds were insufficient,
 *     otherwise 0
 */
public record Denial(WalletRejection why, long available) {
    /** Creates a denial, recording the balance of {@code source} if its funds are insufficient. */
    public static Denial of(WalletRejection why, AccountView source) {
        return new Denial(why, why == WalletRejection.INSUFFICIENT_FUNDS ? source.available() : 0);
    }

    /**
     * Adjusts the available balance by {@code earlier}, the net effect of a group's earlier legs.
     */
    public Denial with(long earlier) {
        return why == WalletRejection.INSUFFICIENT_FUNDS ? new Denial(why, available + earlier) : this;
    }

    void write(Sink sink) {
        sink.u8(why.loggedCode()).u64(available);
    }

    static Denial read(Source source) {
        return new Denial(WalletRejection.ofLogged(source.u8()), source.u64());
    }
}
